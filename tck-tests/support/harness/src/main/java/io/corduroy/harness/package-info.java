/** Support for tests of real servers: clusters, child processes, a TCP proxy, raw clients and a delivery history. */
@NullMarked
package io.corduroy.harness;

import org.jspecify.annotations.NullMarked;

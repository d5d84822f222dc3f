/** Support for tests with real processes: a broker in a child process that can be killed, and a delivery history. */
@NullMarked
package io.corduroy.harness;

import org.jspecify.annotations.NullMarked;

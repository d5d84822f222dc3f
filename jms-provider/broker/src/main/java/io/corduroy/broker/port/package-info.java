/** Internal: what the parts of a partition need from their environment. */
@NullMarked
package io.corduroy.broker.port;

import org.jspecify.annotations.NullMarked;

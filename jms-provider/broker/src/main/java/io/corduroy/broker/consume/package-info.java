/** Internal: opens consumers and processes their acknowledgments. Runs on the partition's thread. */
@NullMarked
package io.corduroy.broker.consume;

import org.jspecify.annotations.NullMarked;

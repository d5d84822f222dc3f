/** Internal: the thresholds of a partition, which the simulator shrinks. Immutable. */
@NullMarked
package io.corduroy.broker.tuning;

import org.jspecify.annotations.NullMarked;

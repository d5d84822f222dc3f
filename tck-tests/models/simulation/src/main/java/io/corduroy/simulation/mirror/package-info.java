/** A mirror between simulated sites, transactions that span partitions, and the checks of what a promotion leaves of them. */
@NullMarked
package io.corduroy.simulation.mirror;

import org.jspecify.annotations.NullMarked;

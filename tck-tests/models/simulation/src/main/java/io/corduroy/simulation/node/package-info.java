/** The real standalone server on a simulated machine, and the checks of a partition that a cluster shares with it. */
@NullMarked
package io.corduroy.simulation.node;

import org.jspecify.annotations.NullMarked;

/** The simulator's core: virtual time, ordered events, seeded randomness and a trace. */
@NullMarked
package io.corduroy.simulation.world;

import org.jspecify.annotations.NullMarked;

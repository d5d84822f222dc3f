/** The standalone node under test: real log and broker, simulated threads, and a disk that loses unsynced writes. */
@NullMarked
package io.corduroy.simulation.node;

import org.jspecify.annotations.NullMarked;

/**
 * A simulated disk that loses unsynced writes, tears pages, fills up and fails on request.
 *
 * <p>The tests of other modules, and the simulator, get it from this module's test jar.
 */
@NullMarked
package io.corduroy.log.sim;

import org.jspecify.annotations.NullMarked;

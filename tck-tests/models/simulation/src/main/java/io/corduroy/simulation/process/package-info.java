/** What the real server needs from its process: simulated event loops, disk threads and client links. */
@NullMarked
package io.corduroy.simulation.process;

import org.jspecify.annotations.NullMarked;

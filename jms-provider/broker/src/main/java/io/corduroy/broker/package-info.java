/**
 * One log partition as the server and the simulator drive it: commands in, frames and tasks out.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker;

import org.jspecify.annotations.NullMarked;

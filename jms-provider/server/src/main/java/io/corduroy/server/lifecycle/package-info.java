/**
 * The parts that a node starts, watches and stops: its event loops, partitions and listeners.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.server.lifecycle;

import org.jspecify.annotations.NullMarked;

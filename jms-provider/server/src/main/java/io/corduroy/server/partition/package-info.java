/**
 * Runs a partition's engine on its event loop, and its disk I/O on other threads.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.server.partition;

import org.jspecify.annotations.NullMarked;

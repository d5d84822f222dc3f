/**
 * A mirror: the continuous copy of another site's logs (decisions/0011). {@code Mirror} decides, and takes its time,
 * randomness, storage and link as arguments. It writes to the disk within its calls, so it has a thread of its own.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.server.mirror;

import org.jspecify.annotations.NullMarked;

/**
 * Client links: the handshake, protocol checks, and backpressure from full partitions.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.server.link;

import org.jspecify.annotations.NullMarked;

/**
 * Body compression. The producer compresses, the consumer inflates, and the broker passes the bytes through.
 *
 * <pre>
 *  body    chunks to the end; the message's header field "compression" names the algorithm
 *  chunk   varint: plain length, 1 byte to 1 MiB; varint: stored length; the stored bytes
 *          the bytes are compressed if the stored length is less than the plain length
 * </pre>
 *
 * <p>Streaming needs memory for one chunk only, and incompressible chunks need no decoding.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.client.compression;

import org.jspecify.annotations.NullMarked;

/**
 * Bodies that the sender has made smaller and the consumer inflates; the broker keeps and forwards them as they are.
 *
 * <pre>
 *  body    chunks to the end; which algorithm is said by the header field "compression" of the message
 *  chunk   varint: its length, 1 byte to 1 MiB; varint: how many bytes follow; the bytes
 *          as many as the length: they are as they were; fewer: they are compressed
 * </pre>
 *
 * <p>So a body can be written and read with the memory for one chunk, and what does not shrink costs nothing to read.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.client.compression;

import org.jspecify.annotations.NullMarked;

/**
 * The interface between the transport and a protocol, which turns frames into bytes and back.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.transport.codec;

import org.jspecify.annotations.NullMarked;

/**
 * The frames of the wire protocol, as immutable records. The codec package encodes them.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.protocol.frame;

import org.jspecify.annotations.NullMarked;

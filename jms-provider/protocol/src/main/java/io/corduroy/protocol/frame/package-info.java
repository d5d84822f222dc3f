/**
 * The frames of the wire protocol, as immutable records. The order of a record's components is the order
 * of its fields on the wire, so a component must never be moved. The codec package encodes them.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.protocol.frame;

import org.jspecify.annotations.NullMarked;

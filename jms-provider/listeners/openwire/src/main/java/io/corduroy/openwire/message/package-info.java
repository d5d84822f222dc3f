/**
 * Converts messages and destinations between OpenWire and the gateway.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.openwire.message;

import org.jspecify.annotations.NullMarked;

/**
 * Translates OpenWire, the protocol of ActiveMQ Classic, into calls of the gateway.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.openwire;

import org.jspecify.annotations.NullMarked;

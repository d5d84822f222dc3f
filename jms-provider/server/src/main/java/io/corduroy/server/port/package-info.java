/**
 * Decides from the settings which protocols a node serves at which addresses, and with which TLS options.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.server.port;

import org.jspecify.annotations.NullMarked;

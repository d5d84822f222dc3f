/**
 * Translates STOMP 1.0 to 1.2 into calls of the gateway.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.stomp;

import org.jspecify.annotations.NullMarked;

/**
 * Carries the byte streams of STOMP and AMQP in WebSocket messages (RFC 6455).
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.gateway.websocket;

import org.jspecify.annotations.NullMarked;

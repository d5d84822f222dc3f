/**
 * Converts messages between AMQP and the gateway.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.amqp.message;

import org.jspecify.annotations.NullMarked;

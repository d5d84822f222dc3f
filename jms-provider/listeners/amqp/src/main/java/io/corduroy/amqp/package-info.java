/**
 * Translates AMQP 1.0 into calls of the gateway. Numbers such as 2.6.7 are sections of the OASIS standard.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.amqp;

import org.jspecify.annotations.NullMarked;

/**
 * Event loops and timers on Netty, and the division of a loop turn among its links.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.transport.loop;

import org.jspecify.annotations.NullMarked;

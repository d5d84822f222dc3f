/**
 * The state of one queue, topic or stream, and of its subscriptions.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker.state.destination;

import org.jspecify.annotations.NullMarked;

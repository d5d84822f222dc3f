/**
 * A Kafka connection: framing, version negotiation, authentication and the order of requests.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.kafka.wire;

import org.jspecify.annotations.NullMarked;

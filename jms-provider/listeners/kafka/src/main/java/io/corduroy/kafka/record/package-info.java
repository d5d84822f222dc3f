/**
 * Converts Kafka's record batches to stored messages and back. Pure.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.kafka.record;

import org.jspecify.annotations.NullMarked;

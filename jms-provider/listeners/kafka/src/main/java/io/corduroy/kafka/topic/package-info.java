/**
 * Streams as Kafka topics: look-up, metadata, creation, deletion and configuration.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.kafka.topic;

import org.jspecify.annotations.NullMarked;

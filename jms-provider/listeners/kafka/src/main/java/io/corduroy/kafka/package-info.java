/**
 * The Kafka protocol listener, which serves streams as Kafka topics.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.kafka;

import org.jspecify.annotations.NullMarked;

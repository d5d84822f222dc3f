/**
 * What the handlers of Kafka's APIs have in common.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.kafka.api;

import org.jspecify.annotations.NullMarked;

/** Kafka producers, readers and processors, and JMS clients of the same streams, as the broker sees them. */
@NullMarked
package io.corduroy.simulation.kafka;

import org.jspecify.annotations.NullMarked;

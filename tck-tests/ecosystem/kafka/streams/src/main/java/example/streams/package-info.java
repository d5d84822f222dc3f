/** A Kafka Streams application that aggregates JMS messages. */
@NullMarked
package example.streams;

import org.jspecify.annotations.NullMarked;

package io.corduroy.broker.port;

import io.corduroy.log.Durability;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** The settings that the parts of a partition read. {@code BrokerConfig} implements and documents them. */
public interface PartitionSettings {
    /** The bytes of a log record that are reserved for the head of a message. */
    int RECORD_HEAD_BYTES = 512;

    Durability durability();

    boolean autoCreate();

    int maxMessageBytes();

    long maxBodyBytes();

    long graceMs();

    int readAheadBytes();

    long checkpointBytes();

    long relocationBytesPerSecond();

    Function<DestinationName, DestinationSettings> newDestinations();

    Predicate<DestinationName> exemptFromDefaultRetention();

    Function<DestinationName, Map<String, String>> settingSources();

    long memoryBytes();
}

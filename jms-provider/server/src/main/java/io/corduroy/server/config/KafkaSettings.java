package io.corduroy.server.config;

import io.corduroy.protocol.destination.QueueLayout;
import java.util.Optional;

/** The settings of the Kafka listener. */
public final class KafkaSettings {

    private static final long MIB = 1024 * 1024;

    public static final Setting<Optional<ListenAddress>> ADDRESS = Setting.of(
            "kafka.address",
            ValueType.addressOrNone(),
            Optional.empty(),
            "Serve streams to Kafka clients at this address, with TLS if tls.enabled is set. Empty: off.");

    public static final Setting<Optional<ListenAddress>> ADVERTISED = Setting.of(
            "kafka.advertised",
            ValueType.addressOrNone(),
            Optional.empty(),
            "Address that Kafka clients are told to connect to, if it differs from kafka.address (proxy, container).");

    public static final Setting<Long> MAX_REQUEST_SIZE = Setting.of(
            "kafka.max-request-size",
            ValueType.bytes(MIB / 16, 64 * MIB),
            16 * MIB,
            "Maximum size of a Kafka request, and of each of its batches after decompression.");

    public static final Setting<Integer> DEFAULT_PARTITIONS = Setting.of(
            "kafka.default-partitions",
            ValueType.integer(1, QueueLayout.MAX_QUEUE_PARTITIONS),
            1,
            "Partitions of a stream that a Kafka client creates automatically or without giving a number.");

    public static final Setting<Long> INITIAL_REBALANCE_DELAY = Setting.of(
            "kafka.initial-rebalance-delay",
            ValueType.durationMs("0ms", "10m"),
            3_000L,
            "How long an empty classic consumer group waits after each joining member for more, before its first assignment.");

    public static final Setting<Long> GROUP_HEARTBEAT_INTERVAL = Setting.of(
            "kafka.group-heartbeat-interval",
            ValueType.durationMs("10ms", "5m"),
            5_000L,
            "How often a consumer with group.protocol=consumer sends a heartbeat; at most a third of kafka.group-session-timeout is used.");

    public static final Setting<Long> GROUP_SESSION_TIMEOUT = Setting.of(
            "kafka.group-session-timeout",
            ValueType.durationMs("1s", "30m"),
            45_000L,
            "How long a consumer with group.protocol=consumer keeps its partitions without a heartbeat.");

    private KafkaSettings() {}
}

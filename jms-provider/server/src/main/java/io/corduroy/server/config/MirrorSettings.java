package io.corduroy.server.config;

import java.util.Optional;

/** The settings of a mirror and of its source. */
public final class MirrorSettings {

    private static final long GIB = 1L << 30;

    public static final Setting<Long> KEEP = Setting.of(
            "mirror.keep",
            ValueType.bytes(0, 65_536 * GIB),
            4 * GIB,
            "On the source: log retained per partition for a mirror that is behind or offline.",
            "If the mirror is further behind, or the disk is nearly full, it has to copy the whole log again.");

    public static final Setting<Long> INTERVAL = Setting.of(
            "mirror.interval",
            ValueType.durationMs("10ms", "1h"),
            500L,
            "On the mirror: time between recovery points. The source holds back its responses briefly for each.");

    public static final Setting<Optional<ListenAddress>> METRICS_ADDRESS = Setting.of(
            "mirror.metrics-address",
            ValueType.addressOrNone(),
            Optional.empty(),
            "On the mirror: serve its Prometheus metrics at http://ADDRESS/metrics, without authentication. Empty: off.");

    private MirrorSettings() {}
}

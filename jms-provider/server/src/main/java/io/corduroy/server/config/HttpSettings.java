package io.corduroy.server.config;

import java.util.Optional;

/** The settings of the HTTP listener. */
public final class HttpSettings {
    public static final Setting<Optional<ListenAddress>> ADDRESS = Setting.of(
            "http.address",
            ValueType.addressOrNone(),
            Optional.empty(),
            "Serve metrics, health checks, the management API and the console at this address. Empty: off.");

    public static final Setting<Optional<Boolean>> TLS = Setting.of(
            "http.tls",
            ValueType.flagOr("auto"),
            Optional.empty(),
            "Serve HTTPS with the certificate of the tls section. auto: if tls.enabled is set.");

    public static final Setting<String> ALLOWED_HOSTS = Setting.of(
            "http.allowed-hosts",
            ValueType.text("host names separated by commas"),
            "",
            "Host names accepted in requests, besides IP addresses, localhost and this node's configured names.");

    public static final Setting<String> METRICS_USERS = Setting.of(
            "http.metrics-users",
            ValueType.text("user names separated by semicolons, or * for every authenticated user"),
            "",
            "With authentication: the only users who may read /metrics; they need no right. Empty: the users who have the right monitor.");

    public static final Setting<Boolean> JOLOKIA = Setting.of(
            "http.jolokia",
            ValueType.flag(),
            false,
            "Serve queue depths in Jolokia's protocol at /api/jolokia and /console/jolokia, for tools written for ActiveMQ.");

    private HttpSettings() {}

    /** Whether {@link #ADDRESS} serves HTTPS. */
    public static boolean usesTls(NodeConfig config) {
        return config.get(TLS).orElseGet(() -> config.get(Settings.TLS_ENABLED));
    }
}

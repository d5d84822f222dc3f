package io.corduroy.server.config;

import java.util.Optional;

/** The settings of the HTTP listener. */
public final class HttpSettings {
    public static final Setting<Optional<ListenAddress>> ADDRESS = Setting.of(
            "http.address",
            ValueType.addressOrNone(),
            Optional.empty(),
            "Serve metrics, health checks, the management API and the console at this address. Empty: off.");

    public static final Setting<Boolean> TLS =
            Setting.of("http.tls", ValueType.flag(), false, "Serve HTTPS with the certificate of the tls section.");

    public static final Setting<String> ALLOWED_HOSTS = Setting.of(
            "http.allowed-hosts",
            ValueType.text("host names separated by commas"),
            "",
            "Host names accepted in requests, besides IP addresses, localhost and this node's configured names.");

    public static final Setting<String> METRICS_USERS = Setting.of(
            "http.metrics-users",
            ValueType.text("user names separated by semicolons, or * for every authenticated user"),
            "",
            "Users who may read /metrics at http.address. Empty: it needs no login.");

    public static final Setting<Boolean> JOLOKIA = Setting.of(
            "http.jolokia",
            ValueType.flag(),
            false,
            "Serve queue depths in Jolokia's protocol at /api/jolokia and /console/jolokia, for tools written for ActiveMQ.");

    private HttpSettings() {}
}

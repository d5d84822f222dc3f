package io.corduroy.http;

import io.corduroy.http.transport.Request;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.HttpSettings;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Rejects requests that another web site makes through an operator's browser. */
final class RequestGuard {
    private static final Pattern IP_ADDRESS = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|\\[[0-9a-f:.]+]");
    private static final Pattern HOST_NAME = Pattern.compile("[\\w.-]+");

    private final Set<String> hosts = new HashSet<>(Set.of("localhost"));

    RequestGuard(NodeConfig config) {
        Stream.of(
                        config.get(HttpSettings.ADDRESS),
                        Optional.of(config.get(Settings.LISTEN_ADDRESS)),
                        config.get(Settings.LISTEN_ADVERTISED),
                        Optional.ofNullable(config.get(Settings.CLUSTER_NODES).get(config.get(Settings.NODE_ID))))
                .flatMap(Optional::stream)
                .forEach(own -> hosts.add(own.host().toLowerCase(Locale.ROOT)));
        for (String entry : config.get(HttpSettings.ALLOWED_HOSTS).split(",", -1)) {
            if (HOST_NAME.matcher(entry.strip()).matches()) {
                hosts.add(entry.strip().toLowerCase(Locale.ROOT));
            } else if (!entry.isBlank()) {
                throw new ConfigException(
                        "http.allowed-hosts: \"" + entry + "\" must be a host name without scheme, port or wildcard");
            }
        }
    }

    /** Against DNS rebinding, which needs a name: an IP address cannot be rebound. */
    void checkHost(Request request) {
        String host = request.header("host").toLowerCase(Locale.ROOT).replaceFirst(":\\d{1,5}$", "");
        if (!hosts.contains(host) && !IP_ADDRESS.matcher(host).matches()) {
            throw ApiException.forbidden("HOST_NOT_ALLOWED", "host \"" + host + "\" is not in http.allowed-hosts");
        }
    }

    /** A browser sends JSON to another origin only after a CORS preflight, which is never granted. */
    static void checkSameOrigin(Request request) {
        String site = request.header("sec-fetch-site");
        String origin = request.header("origin").replaceFirst("^https?://", "");
        boolean same = site.isEmpty()
                ? origin.isEmpty() || origin.equalsIgnoreCase(request.header("host"))
                : site.equals("same-origin");
        if (!same) {
            throw ApiException.forbidden("CROSS_SITE", "requests from other origins are not allowed");
        }
        if (!request.header("content-type").split(";", 2)[0].strip().equalsIgnoreCase("application/json")) {
            throw new ApiException(415, "UNSUPPORTED_MEDIA_TYPE", "set Content-Type: application/json");
        }
    }
}

package io.corduroy.server.access;

import io.corduroy.broker.access.Right;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.HttpSettings;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.Identity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which users may read {@code /metrics}, which names every destination. It uses the last known access rules and asks no
 * leader, because metrics matter most when there is none. Thread-safe.
 */
public final class MetricsReaders {
    private final List<String> listed;
    private final NodeAccess access;
    private final boolean standalone;

    /**
     * Reads {@code http.metrics-users}.
     *
     * @param authenticates whether the node verifies user names
     */
    public MetricsReaders(NodeConfig config, boolean authenticates, NodeAccess access) {
        String text = config.get(HttpSettings.METRICS_USERS);
        this.listed = Stream.of(text.split(";", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
        this.access = access;
        this.standalone = config.isStandalone();
        if (listed.isEmpty() && !text.isEmpty()) {
            throw new ConfigException("http.metrics-users: \"" + text + "\" names no user");
        }
        if (!listed.isEmpty() && !authenticates) {
            throw new ConfigException("http.metrics-users needs authentication; set login.users");
        }
    }

    /** Why a user who has logged in may not read the metrics; empty if the user may. */
    public Optional<String> denial(Identity identity) {
        String user = "user \"" + identity.user() + "\" ";
        if (!listed.isEmpty()) {
            return listed.contains("*") || listed.contains(identity.user())
                    ? Optional.empty()
                    : Optional.of(user + "is not in http.metrics-users");
        }
        boolean monitors = access.superusers().contains(identity.user())
                || access.lastKnown()
                        .or(() -> Optional.of(access.policy()).filter(any -> standalone))
                        .filter(policy ->
                                policy.permissionsOf(access.subjectOf(identity)).has(Right.MONITOR))
                        .isPresent();
        return monitors
                ? Optional.empty()
                : Optional.of(user + "is not known to have the right monitor; grant it, or set http.metrics-users");
    }
}

package io.corduroy.http;

import io.corduroy.http.transport.Request;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.HttpSettings;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.Authenticator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Decides who may read {@code /metrics}. It does not use the access rules: only a partition leader knows them, and metrics
 * matter most when there is none.
 */
final class MetricsAccess {
    private final List<String> users;
    private final ClusterSessions sessions;

    MetricsAccess(NodeConfig config, Authenticator authenticator, ClusterSessions sessions) {
        String text = config.get(HttpSettings.METRICS_USERS);
        this.users = Stream.of(text.split(";", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
        this.sessions = sessions;
        if (users.isEmpty() && !text.isEmpty()) {
            throw new ConfigException("http.metrics-users: \"" + text + "\" names no user");
        }
        if (!users.isEmpty() && !authenticator.vouches()) {
            throw new ConfigException("http.metrics-users needs authentication; set login.users");
        }
    }

    /** Fails with an {@link ApiException} if the request may not read the metrics. */
    CompletableFuture<?> check(Request request) {
        if (users.isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }
        return sessions.authenticate(request).thenAccept(identity -> {
            if (identity.isAnonymous()) {
                throw new ApiException(ErrorCode.AUTHENTICATION_FAILED, "authentication is required");
            }
            if (!users.contains("*") && !users.contains(identity.user())) {
                throw new ApiException(
                        ErrorCode.NOT_AUTHORIZED, "user \"" + identity.user() + "\" is not in http.metrics-users");
            }
        });
    }
}

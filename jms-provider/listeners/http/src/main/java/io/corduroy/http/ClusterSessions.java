package io.corduroy.http;

import io.corduroy.http.transport.Request;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.admin.NodeQueries;
import io.corduroy.server.login.Identity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Makes a session valid on every node. The node that opened it keeps it, and the others ask that node on each request. So
 * passwords stay on one node, and no copy outlives a sign-out. Never blocks.
 */
final class ClusterSessions {
    private static final String CHECK = "query.session-check";
    private static final String CLOSE = "query.session-close";

    private final RequestAuthenticator logins;
    private final NodeQueries nodes;

    ClusterSessions(RequestAuthenticator logins, NodeQueries nodes) {
        this.logins = logins;
        this.nodes = nodes;
        nodes.register(CHECK, query -> check(query.getOrDefault("token", "")));
        nodes.register(CLOSE, query -> {
            logins.end(query.getOrDefault("token", ""));
            return CompletableFuture.completedFuture(List.of());
        });
    }

    CompletableFuture<Identity> authenticate(Request request) {
        OptionalInt owner = logins.remoteOwner(request);
        if (owner.isEmpty()) {
            return logins.authenticate(request);
        }
        logins.requireEnabled(request);
        return ask(owner.getAsInt(), CHECK, request, RequestAuthenticator.ended())
                .thenApply(ClusterSessions::identityOf);
    }

    CompletableFuture<?> close(Request request) {
        OptionalInt owner = logins.remoteOwner(request);
        if (owner.isEmpty()) {
            logins.close(request);
            return CompletableFuture.completedFuture(List.of());
        }
        logins.requireEnabled(request);
        return ask(owner.getAsInt(), CLOSE, request, unavailable(owner.getAsInt()));
    }

    private CompletableFuture<List<Map<String, String>>> ask(
            int owner, String query, Request request, ApiException ifOffline) {
        return nodes.nodes()
                .thenCompose(online -> online.getOrDefault(owner, false)
                        ? nodes.ask(owner, query, Map.of("token", RequestAuthenticator.token(request)))
                        : CompletableFuture.failedFuture(ifOffline))
                .exceptionally(failure -> {
                    throw causeOf(failure) instanceof ApiException known ? known : unavailable(owner);
                });
    }

    /** A row for the user and one for each group; none if the session has ended. */
    private CompletableFuture<List<Map<String, String>>> check(String token) {
        return CompletableFuture.completedFuture(token)
                .thenCompose(logins::resume)
                .thenApply(ClusterSessions::rowsOf)
                .exceptionallyCompose(
                        failure -> causeOf(failure) instanceof ApiException refused && refused.status() == 401
                                ? CompletableFuture.completedFuture(List.of())
                                : CompletableFuture.failedFuture(failure));
    }

    private static List<Map<String, String>> rowsOf(Identity identity) {
        List<Map<String, String>> rows = new ArrayList<>(List.of(Map.of("user", identity.user())));
        identity.groups().forEach(group -> rows.add(Map.of("group", group)));
        return rows;
    }

    /** An anonymous session is refused: that another node admits anonymous callers does not mean that this one does. */
    private static Identity identityOf(List<Map<String, String>> rows) {
        String user = rows.isEmpty() ? "" : rows.get(0).getOrDefault("user", "");
        if (user.isEmpty()) {
            throw RequestAuthenticator.ended();
        }
        return new Identity(
                user,
                rows.stream().skip(1).map(row -> row.getOrDefault("group", "")).collect(Collectors.toSet()));
    }

    private static Throwable causeOf(Throwable failure) {
        return Objects.requireNonNullElse(failure.getCause(), failure);
    }

    private static ApiException unavailable(int owner) {
        return new ApiException(
                ErrorCode.RESOURCE_EXHAUSTED,
                "node " + owner + ", which keeps this session, is unavailable; try again or sign in again");
    }
}

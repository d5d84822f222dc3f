package io.corduroy.http;

import io.corduroy.broker.access.Right;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.server.HttpService;
import io.corduroy.server.admin.AdminAuthorizer.Caller;
import io.corduroy.server.admin.NodeQueries;
import io.corduroy.server.admin.NodeResources;
import io.corduroy.server.config.LoginSettings;
import io.corduroy.server.config.Settings;
import io.corduroy.server.login.Users;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists what belongs to nodes and not to partitions: their disks and memory, and this node's users. */
record NodeListings(HttpService.Context context, Commands commands) {
    static final List<Fields.Field> RESOURCE_COLUMNS = List.of(
            new Fields.Field("node", "string", "Node ID."),
            new Fields.Field("disk-free-bytes", "string", "Free space on the file system of the data directory."),
            new Fields.Field("disk-total-bytes", "string", "Size of that file system."),
            new Fields.Field("heap-used-bytes", "string", "Heap in use, including garbage."),
            new Fields.Field("heap-max-bytes", "string", "Maximum heap."),
            new Fields.Field("direct-bytes", "string", "Direct buffers, which are outside the heap."),
            new Fields.Field("detail", "string", "Why a node has no metrics."));
    static final List<Fields.Field> USER_COLUMNS = List.of(
            new Fields.Field("name", "string", "User name."),
            new Fields.Field("local", "string", "Whether the user is in the file login.users."),
            new Fields.Field("superuser", "string", "Whether the user is in login.superusers."));
    private static final long TIMEOUT_S = 10;

    /** A row per node. One that does not respond leaves the others' rows intact. */
    Map<String, Object> resources(Caller caller, Map<String, ?> body) {
        new Fields(body, List.of());
        commands.authorize(caller, "node.resources", user -> user.denial(Right.MONITOR));
        NodeQueries queries = context.node().administration().nodeQueries();
        Map<Integer, Boolean> online = queries.nodes()
                .orTimeout(TIMEOUT_S, TimeUnit.SECONDS)
                .exceptionally(failure -> Map.of(context.config().get(Settings.NODE_ID), true))
                .join();
        List<CompletableFuture<Map<String, String>>> rows = online.entrySet().stream()
                .map(node -> node.getValue()
                        ? measure(queries, node.getKey())
                        : CompletableFuture.completedFuture(unknown(node.getKey(), "offline")))
                .toList();
        return Json.object(
                "total",
                rows.size(),
                "rows",
                rows.stream().map(CompletableFuture::join).toList());
    }

    private static CompletableFuture<Map<String, String>> measure(NodeQueries queries, int node) {
        return queries.ask(node, NodeResources.QUERY, Map.of())
                .thenApply(rows -> rows.get(0))
                .exceptionally(failure -> unknown(
                        node,
                        String.valueOf(Objects.requireNonNullElse(failure.getCause(), failure)
                                .getMessage())))
                .completeOnTimeout(unknown(node, "no response"), TIMEOUT_S, TimeUnit.SECONDS);
    }

    private static Map<String, String> unknown(int node, String why) {
        return Map.of("node", String.valueOf(node), "detail", why);
    }

    /** Names only; users of a directory or of certificates cannot be enumerated. */
    Map<String, Object> users(Caller caller, Map<String, ?> body, Map<String, String> query) {
        new Fields(body, List.of());
        Paging paging = Paging.of(
                new Fields(query, Paging.FIELDS),
                USER_COLUMNS.stream().map(Fields.Field::name).toList());
        commands.authorize(caller, "user.list", user -> user.denial(Right.ADMIN));
        Set<String> local = localUsers();
        Set<String> superusers = Stream.of(
                        context.config().get(LoginSettings.SUPERUSERS).split(";", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
        Set<String> names = new TreeSet<>(local);
        names.addAll(superusers);
        List<Map<String, String>> rows = names.stream()
                .map(name -> Map.of(
                        "name",
                        name,
                        "local",
                        String.valueOf(local.contains(name)),
                        "superuser",
                        String.valueOf(superusers.contains(name))))
                .filter(paging::matches)
                .toList();
        return Json.object("total", rows.size(), "rows", paging.page(rows));
    }

    private Set<String> localUsers() {
        Optional<Path> file = context.config().get(Settings.LOGIN_USERS);
        try {
            return file.isPresent() ? Users.read(file.get()).names() : Set.of();
        } catch (IOException e) {
            throw new ApiException(ErrorCode.INTERNAL, "cannot read login.users: " + e.getMessage());
        }
    }
}

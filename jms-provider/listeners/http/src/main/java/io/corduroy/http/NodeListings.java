package io.corduroy.http;

import io.corduroy.broker.access.Right;
import io.corduroy.http.RequestFields.Field;
import io.corduroy.server.HttpService;
import io.corduroy.server.admin.AdminAuthorizer.Caller;
import io.corduroy.server.admin.NodeQueries;
import io.corduroy.server.admin.NodeResources;
import io.corduroy.server.config.Settings;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Lists what belongs to nodes and not to partitions: their disks and memory. */
record NodeListings(HttpService.Context context, VerbExecutor commands) {
    static final List<Field> RESOURCE_COLUMNS = List.of(
            new Field("node", "string", "Node ID."),
            new Field("disk-free-bytes", "string", "Free space on the file system of the data directory."),
            new Field("disk-total-bytes", "string", "Size of that file system."),
            new Field("heap-used-bytes", "string", "Heap in use, including garbage."),
            new Field("heap-max-bytes", "string", "Maximum heap."),
            new Field("direct-bytes", "string", "Direct buffers, which are outside the heap."),
            new Field("detail", "string", "Why a node has no metrics."));

    private static final long TIMEOUT_S = 10;

    /** A row per node. One that does not respond leaves the others' rows intact. */
    Map<String, Object> resources(Caller caller, Map<String, ?> body) {
        new RequestFields(body, List.of());
        commands.authorizeLocalRead(caller, "node.resources", user -> user.denial(Right.MONITOR));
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
}

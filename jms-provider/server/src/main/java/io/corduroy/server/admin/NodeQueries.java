package io.corduroy.server.admin;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.server.link.AdminEndpoint;
import io.corduroy.server.link.LinkContext;
import io.corduroy.server.link.QueryHandlers;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;

/** Asks a node of the cluster about its own state. Nothing is authorized here: the caller checks rights first. Any thread. */
public final class NodeQueries {
    private static final int MAX_PENDING = 256;

    private final LinkContext.ClusterAcceptor cluster;
    private final InternalClients clients;
    private final Semaphore pending = new Semaphore(MAX_PENDING);

    NodeQueries(LinkContext.ClusterAcceptor cluster, InternalClients clients) {
        this.cluster = cluster;
        this.clients = clients;
    }

    /** Registers this node's handler of a query. */
    public void register(String name, QueryHandlers.Handler handler) {
        clients.queryHandlers().register(name, handler);
    }

    /** Whether each node is online, in the order of the node IDs. */
    public CompletableFuture<Map<Integer, Boolean>> nodes() {
        CompletableFuture<Map<Integer, Boolean>> online = new CompletableFuture<>();
        nodes(completing(online));
        return online;
    }

    void nodes(Completion<Map<Integer, Boolean>> completion) {
        clients.standaloneNode()
                .ifPresentOrElse(
                        node -> completion.onDone(Map.of(node, true)),
                        () -> AdminEndpoint.askCluster(
                                cluster,
                                new AdminRequest(AdminVerb.CLUSTER_STATUS, Map.of()),
                                completion.after(status -> completion.onDone(presence(status)))));
    }

    private static Map<Integer, Boolean> presence(List<Map<String, String>> status) {
        Map<Integer, Boolean> online = new TreeMap<>();
        status.forEach(row -> online.put(
                Integer.valueOf(AdminColumn.NODE.textIn(row)),
                !AdminColumn.PRESENCE.textIn(row).contains("gone")));
        return online;
    }

    /**
     * Sends a query to one of the {@link #nodes}. Completes on an event loop: with an {@link IOException} if the node does not
     * respond or has no handler, and with a {@link RejectedExecutionException} if too many queries are pending.
     */
    public CompletableFuture<List<Map<String, String>>> ask(int node, String name, Map<String, String> arguments) {
        if (!pending.tryAcquire()) {
            return CompletableFuture.failedFuture(new RejectedExecutionException("too many pending queries"));
        }
        CompletableFuture<List<Map<String, String>>> rows = new CompletableFuture<>();
        if (clients.isOwnNode(node) || clients.isolation().isPresent()) {
            clients.askNode(node, name, arguments, completing(rows));
        } else { // the node may be among those whose loss is about to be noticed
            new IsolationWatch<>(clients, Optional::empty, completing(rows))
                    .run(watched -> clients.askNode(node, name, arguments, watched));
        }
        return rows.whenComplete((result, failure) -> pending.release());
    }

    private static <T> Completion<T> completing(CompletableFuture<T> future) {
        return Completion.of(
                future::complete, failure -> future.completeExceptionally(new IOException(failure.text())));
    }
}

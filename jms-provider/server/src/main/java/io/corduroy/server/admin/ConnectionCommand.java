package io.corduroy.server.admin;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.AdminColumn;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.link.AdminEndpoint;
import io.corduroy.server.link.LinkContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Lists or closes connections in the whole cluster. The nodes know every open connection, even an idle one; the partitions know
 * what a client holds, even while it reconnects.
 */
record ConnectionCommand(
        InternalClients clients, AdminRequest request, Completion<List<Map<String, String>>> completion) {

    void run(LinkContext.ClusterDoor cluster) {
        clients.standaloneNode()
                .ifPresentOrElse(
                        node -> ask(List.of(node), new ArrayList<>()),
                        () -> AdminEndpoint.askCluster(
                                cluster,
                                new AdminRequest(AdminVerb.CLUSTER_STATUS, Map.of()),
                                Completion.of(status -> ask(online(status), new ArrayList<>()), completion::onFailed)));
    }

    private static List<Integer> online(List<Map<String, String>> status) {
        return status.stream()
                .filter(row -> !row.getOrDefault(AdminColumn.PRESENCE.key(), "").contains("gone"))
                .map(row -> Integer.valueOf(row.getOrDefault(AdminColumn.NODE.key(), "")))
                .toList();
    }

    private void ask(List<Integer> nodes, List<Map<String, String>> rows) {
        if (nodes.isEmpty()) {
            clients.run(operation -> operation.executeOnConnections(request, rows), completion);
            return;
        }
        clients.askNode(
                nodes.get(0),
                request,
                Completion.of(
                        more -> {
                            rows.addAll(more);
                            ask(nodes.subList(1, nodes.size()), rows);
                        },
                        completion::onFailed));
    }
}

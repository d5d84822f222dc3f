package io.corduroy.server.lifecycle;

import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.server.health.IsolationNotice;
import io.corduroy.server.health.Problem;
import io.corduroy.server.link.LinkContext.ClusterAcceptor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Adds the problems to the cluster commands of a standalone node or a cluster member. Any thread. */
public record ProblemCommands(ClusterAcceptor others, Supplier<List<Problem>> problems) implements ClusterAcceptor {
    @Override
    public CompletionStage<List<Map<String, String>>> administer(AdminRequest request) throws InvalidArgumentException {
        return switch (request.verb()) {
            case CLUSTER_PROBLEMS ->
                CompletableFuture.completedFuture(
                        problems.get().stream().map(Problem::row).toList());
            case CLUSTER_STATUS -> others.administer(request).thenApply(this::withProblems);
            default -> others.administer(request);
        };
    }

    @Override
    public int level() {
        return others.level();
    }

    @Override
    public Optional<IsolationNotice> isolation() {
        return others.isolation();
    }

    private List<Map<String, String>> withProblems(List<Map<String, String>> nodes) {
        Map<String, String> byNode = new HashMap<>();
        for (Problem problem : problems.get()) {
            byNode.merge(Integer.toString(problem.node()), problem.kind().key(), (one, other) -> one + " " + other);
        }
        List<Map<String, String>> rows = new ArrayList<>();
        for (Map<String, String> node : nodes) {
            Map<String, String> row = new LinkedHashMap<>(node);
            row.put(AdminColumn.PROBLEMS.key(), byNode.getOrDefault(node.get(AdminColumn.NODE.key()), ""));
            rows.add(row);
        }
        return rows;
    }
}

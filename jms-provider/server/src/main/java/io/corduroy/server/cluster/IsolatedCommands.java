package io.corduroy.server.cluster;

import io.corduroy.metadata.ClusterImage;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.frame.Row;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.server.health.IsolationNotice;
import io.corduroy.server.link.LinkContext.ClusterAcceptor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Responds to the read-only cluster commands of a node that is cut off, and passes on all others. Any thread.
 *
 * @param observed the last metadata, corrected by what the node sees itself
 */
record IsolatedCommands(
        int node, ClusterAdmin admin, Supplier<Optional<IsolationNotice>> state, Supplier<ClusterImage> observed)
        implements ClusterAcceptor {
    @Override
    public int level() {
        return admin.level();
    }

    @Override
    public Optional<IsolationNotice> isolation() {
        return state.get();
    }

    @Override
    public CompletionStage<List<Map<String, String>>> administer(AdminRequest request) throws InvalidArgumentException {
        Optional<IsolationNotice> isolation = isolation();
        if (isolation.filter(IsolationNotice::isRemoved).isPresent()) {
            return switch (request.verb()) {
                case CLUSTER_STATUS -> CompletableFuture.completedFuture(List.of(removedRow()));
                // The cluster removes a node after its last move. "cluster leave" waits for this list to be empty.
                case CLUSTER_MOVES -> CompletableFuture.completedFuture(List.of());
                default ->
                    CompletableFuture.failedFuture(
                            new IOException(isolation.orElseThrow().refusal()));
            };
        }
        if (isolation.isPresent() && request.verb() == AdminVerb.CLUSTER_MOVES) {
            List<Map<String, String>> moves = new ArrayList<>(ClusterTables.moves(observed.get()));
            if (!moves.isEmpty()) {
                moves.add(ClusterTables.row("the progress is unknown, because " + IsolationNotice.NO_QUORUM, ""));
            }
            return CompletableFuture.completedFuture(moves);
        }
        return request.verb().isReadOnly() ? admin.administer(request, observed.get()) : admin.administer(request);
    }

    /** The other nodes no longer talk to this one, so it knows nothing about them. */
    private Map<String, String> removedRow() {
        return new Row(AdminVerb.CLUSTER_STATUS).set(AdminColumn.NODE, node).set(AdminColumn.PRESENCE, "removed");
    }
}

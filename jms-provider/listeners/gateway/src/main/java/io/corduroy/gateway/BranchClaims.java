package io.corduroy.gateway;

import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Finds the XA branches that are worked in on several nodes. A node claims a branch on a majority of the nodes whenever a session
 * ends its work, so the later of two nodes meets the earlier claim. Any thread.
 */
final class BranchClaims {
    /** "ATOM". Other transaction managers ask {@code isSameRM} before they join, and need not pay for a claim. */
    private static final int ATOMIKOS_FORMAT = 0x41544F4D;

    private static final int REMEMBERED = 100_000;

    /** So that a frozen node does not use up the queries of all. */
    private static final int PENDING_PER_NODE = 128;

    private static final int SEVERAL = -1;
    private static final String BRANCH = "branch";
    private static final String USER = "user";
    private static final String NODE = "node";
    private static final Failure UNCONFIRMED = Failure.refused(
            ErrorCode.TRANSACTION_ROLLED_BACK,
            "too few nodes confirmed that no other connection works in this XA branch; all nodes need the listener");

    private final GatewayNode context;
    private final OpenBranches local;
    private final String query;
    private final int ownNode;
    private final Map<UUID, Integer> claims = new LinkedHashMap<>();
    private final Map<Integer, Semaphore> pending = new ConcurrentHashMap<>();

    BranchClaims(GatewayNode context, String protocol, OpenBranches local) {
        this.context = context;
        this.local = local;
        query = protocol + ".claim-branch";
        ownNode = context.number();
        context.serve(query, this::onQuery);
    }

    OpenBranches.Key keyOf(String user, BranchId id) {
        return new OpenBranches.Key(user, id);
    }

    boolean appliesTo(BranchId id) {
        return id.formatId() == ATOMIKOS_FORMAT && !context.otherNodes().isEmpty();
    }

    /** Calls back once, on any thread, with the reason why the branch must not commit, if there is one. */
    void claim(OpenBranches.Key key, Consumer<Optional<Failure>> done) {
        Map<Integer, Boolean> others = context.otherNodes();
        Ballot ballot = new Ballot(others.size() + 1, done);
        ballot.count(record(key, ownNode));
        Map<String, String> arguments =
                Map.of(BRANCH, key.id().toString(), USER, key.user(), NODE, String.valueOf(ownNode));
        for (Map.Entry<Integer, Boolean> other : others.entrySet()) {
            Semaphore slots = pending.computeIfAbsent(other.getKey(), node -> new Semaphore(PENDING_PER_NODE));
            if (other.getValue() && slots.tryAcquire()) {
                context.ask(other.getKey(), query, arguments).whenComplete((conflicts, failure) -> {
                    slots.release();
                    ballot.count(failure != null ? Vote.NONE : conflicts.isEmpty() ? Vote.FREE : Vote.TAKEN);
                });
            } else {
                ballot.count(Vote.NONE);
            }
        }
    }

    private CompletionStage<List<Map<String, String>>> onQuery(Map<String, String> arguments) {
        try {
            BranchId id = BranchId.parse(arguments.getOrDefault(BRANCH, ""));
            OpenBranches.Key key = new OpenBranches.Key(arguments.getOrDefault(USER, ""), id);
            Vote vote = record(key, Integer.parseInt(arguments.getOrDefault(NODE, "")));
            List<XaBranches> here = local.workersOf(key);
            here.forEach(connection -> connection.abandon(id));
            return CompletableFuture.completedFuture(
                    vote == Vote.FREE && here.isEmpty() ? List.of() : List.of(arguments));
        } catch (InvalidArgumentException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private synchronized Vote record(OpenBranches.Key key, int node) {
        UUID digest = UUID.nameUUIDFromBytes((key.id() + " " + key.user()).getBytes(StandardCharsets.UTF_8));
        int owner = claims.merge(digest, node, (earlier, later) -> earlier.equals(later) ? earlier : SEVERAL);
        if (claims.size() > REMEMBERED) {
            claims.remove(claims.keySet().iterator().next());
        }
        return owner == node ? Vote.FREE : Vote.TAKEN;
    }

    private enum Vote {
        FREE,
        TAKEN,
        NONE
    }

    private static final class Ballot {
        private final Consumer<Optional<Failure>> done;
        private int needed;
        private int outstanding;
        private boolean decided;

        Ballot(int nodes, Consumer<Optional<Failure>> done) {
            this.done = done;
            needed = nodes / 2 + 1;
            outstanding = nodes;
        }

        synchronized void count(Vote vote) {
            outstanding--;
            needed -= vote == Vote.FREE ? 1 : 0;
            if (!decided && (vote == Vote.TAKEN || needed == 0 || needed > outstanding)) {
                decided = true;
                done.accept(
                        needed == 0
                                ? Optional.empty()
                                : Optional.of(vote == Vote.TAKEN ? OpenBranches.JOINED : UNCONFIRMED));
            }
        }
    }
}

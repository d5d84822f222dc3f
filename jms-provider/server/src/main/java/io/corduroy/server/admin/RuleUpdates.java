package io.corduroy.server.admin;

import io.corduroy.broker.access.AuditLog;
import io.corduroy.broker.admin.RuleStanding;
import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.server.health.Problem;
import io.corduroy.server.health.ProblemKind;
import io.corduroy.server.partition.PartitionRunner;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the changed rules that cannot delete messages to the partitions that this node leads, once every node has the same
 * rules. What remains is a problem. Any thread.
 */
public final class RuleUpdates {
    private static final Logger LOG = LoggerFactory.getLogger(RuleUpdates.class);

    private static final String QUERY = "query.rules";
    private static final AdminRequest LISTING = new AdminRequest(AdminVerb.DESTINATION_APPLY_RULES, Map.of());
    private static final long START_WAIT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long START_POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long AGREEMENT_PAUSE_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long FAILURE_PAUSE_NS = TimeUnit.SECONDS.toNanos(15);

    private final int node;
    private final List<PartitionRunner> partitions;
    private final InternalClients clients;
    private final NodeQueries queries;
    private final BooleanSupplier isFenced;
    private final List<Map<String, String>> ownRules;
    private final AdminWorker worker = new AdminWorker();

    private CompletableFuture<?> attempt = CompletableFuture.completedFuture(true); // guarded by this
    private volatile long nextAttemptNs = System.nanoTime();

    /** Why the last attempt has left changes that are due; empty if it has left none. */
    private volatile String obstacle = "";

    /** @param digest equal on the nodes that have the same rules */
    public RuleUpdates(
            int node,
            String digest,
            List<PartitionRunner> partitions,
            InternalClients clients,
            NodeQueries queries,
            BooleanSupplier isFenced) {
        this.node = node;
        this.partitions = partitions;
        this.clients = clients;
        this.queries = queries;
        this.isFenced = isFenced;
        this.ownRules = List.of(Map.of("digest", digest));
        queries.register(QUERY, arguments -> CompletableFuture.completedFuture(ownRules));
    }

    /** For a standalone node, before it serves clients. If it takes too long, as on a full disk, the rest follows later. */
    public void applyNow() {
        long endNs = System.nanoTime() + START_WAIT_NS;
        parkUntil(
                endNs,
                () -> partitions.stream()
                        .allMatch(each -> each.ruleStanding() != RuleStanding.UNKNOWN
                                || each.failure().isPresent()));
        parkUntil(endNs, attemptIfDue()::isDone);
    }

    private static void parkUntil(long endNs, BooleanSupplier condition) {
        while (!condition.getAsBoolean()
                && endNs - System.nanoTime() > 0
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(START_POLL_NS);
        }
    }

    /** Call it periodically. Does not block. */
    public void poll() {
        var unused = attemptIfDue();
    }

    private synchronized CompletableFuture<?> attemptIfDue() {
        if (!has(RuleStanding.DUE)) {
            obstacle = "";
        } else if (attempt.isDone() && System.nanoTime() - nextAttemptNs >= 0 && !isFenced.getAsBoolean()) {
            attempt = dissenters().thenCompose(this::applyUnless).exceptionally(failure -> {
                LOG.debug("cannot compare the rules of the nodes", failure);
                return pause(AGREEMENT_PAUSE_NS, "the cluster does not respond");
            });
        }
        return attempt;
    }

    private boolean has(RuleStanding standing) {
        return partitions.stream().anyMatch(each -> each.ruleStanding() == standing);
    }

    /** The nodes that are not known to have this node's rules. */
    private CompletableFuture<List<Integer>> dissenters() {
        return queries.nodes()
                .thenCompose(online -> GroupQueries.concat(online.keySet(), other -> {
                    CompletableFuture<Boolean> agrees = other == node || !Objects.requireNonNull(online.get(other))
                            ? CompletableFuture.completedFuture(other == node)
                            : queries.ask(other, QUERY, Map.of()).handle((rows, failure) -> ownRules.equals(rows));
                    return agrees.thenApply(same -> same ? List.<Integer>of() : List.of(other));
                }));
    }

    private CompletableFuture<String> applyUnless(List<Integer> dissenters) {
        if (!dissenters.isEmpty()) {
            return CompletableFuture.completedFuture(
                    pause(AGREEMENT_PAUSE_NS, "some nodes have other rules, or do not respond: " + dissenters));
        }
        obstacle = "";
        return GroupQueries.concat(List.copyOf(partitions), this::apply).thenApply(failures -> {
            if (failures.isEmpty()) {
                return pause(AGREEMENT_PAUSE_NS, "");
            }
            LOG.info("cannot apply all changed rules yet: failures={} first={}", failures.size(), failures.get(0));
            return pause(FAILURE_PAUSE_NS, "some destinations could not be altered; see the node's log");
        });
    }

    private String pause(long pauseNs, String why) {
        nextAttemptNs = System.nanoTime() + pauseNs;
        obstacle = why;
        return why;
    }

    /** Completes with the failures. */
    private CompletableFuture<List<String>> apply(PartitionRunner partition) {
        BooleanSupplier isDue = () -> partition.ruleStanding() == RuleStanding.DUE;
        if (!isDue.getAsBoolean()) {
            return CompletableFuture.completedFuture(List.of());
        }
        CompletableFuture<List<String>> failures = new CompletableFuture<>();
        new RuleApplication(
                        clients,
                        LISTING,
                        change -> AuditLog.record(
                                AuditLog.Outcome.ALLOWED,
                                "",
                                AdminAuthorizer.Source.STARTUP.toString(),
                                LISTING.verb().key(),
                                change),
                        Completion.of(
                                rows -> failures.complete(rows.stream()
                                        .filter(row -> "failed".equals(row.get(AdminColumn.CHANGE.key())))
                                        .map(Object::toString)
                                        .toList()),
                                failure -> failures.complete(List.of(failure.text()))))
                .startHarmless(worker, partition.number(), isDue);
        return failures;
    }

    /** Present while a destination that this node leads does not follow the configuration. */
    public Optional<Problem> problem() {
        String why = has(RuleStanding.DUE) ? obstacle : "";
        if (why.isEmpty() && has(RuleStanding.HELD)) {
            why = "the changes can delete messages, or a command may have set the values";
        }
        return why.isEmpty()
                ? Optional.empty()
                : Optional.of(new Problem(
                        node, ProblemKind.RULES_NOT_APPLIED, "existing destinations differ from the rules: " + why));
    }
}

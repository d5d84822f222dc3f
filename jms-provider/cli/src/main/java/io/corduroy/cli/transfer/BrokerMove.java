package io.corduroy.cli.transfer;

import io.corduroy.cli.command.CommandFailure;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Moves all backlogs from one broker to another, in rounds. A round lists both brokers, creates what the target lacks, and moves
 * what each backlog holds at that moment with a {@link Migration}. It keeps nothing that a later run needs.
 */
final class BrokerMove {
    private static final int THREADS = 4;

    /** How many messages a round takes from a backlog for which the source counts none. */
    private static final long UNCOUNTED_PER_ROUND = 100_000;

    /** @param idleMs how long to wait for a message that the source has counted */
    record Options(Predicate<Backlog> selection, long idleMs, boolean ignoreDelayed, boolean propertiesAsText) {}

    private final BrokerSide.Source from;
    private final BrokerSide.Target to;
    private final Options options;

    /** By the label and the source's own name. They outlive a lost connection. */
    private final Map<String, MoveAccount> accounts;

    private List<Backlog> atSource = List.of();
    private Set<String> progressQueues = Set.of();
    private final Map<Backlog, Backlog> counterparts = new HashMap<>();

    BrokerMove(BrokerSide.Source from, BrokerSide.Target to, Options options, Map<String, MoveAccount> accounts) {
        this.from = from;
        this.to = to;
        this.options = options;
        this.accounts = accounts;
    }

    /** Brings the accounts up to date with both brokers. */
    void list() throws JMSException {
        atSource = from.list().stream().filter(each -> !isProgress(each)).toList();
        List<Backlog> atTarget = to.list();
        progressQueues = atTarget.stream()
                .filter(BrokerMove::isProgress)
                .map(Backlog::name)
                .collect(Collectors.toSet());
        Map<String, Backlog> present = new HashMap<>();
        atTarget.forEach(each -> present.put(each.key(), each));
        atTarget.forEach(each -> present.put(each.label(), each));
        List<Backlog> subscriptions = Stream.concat(atSource.stream(), atTarget.stream())
                .filter(each -> each.subscription().isPresent())
                .toList();
        // Artemis can delete a queue once it is empty.
        accounts.values().forEach(each -> each.source = each.source.with(Backlog.Counts.NONE));
        counterparts.clear();
        Map<String, MoveAccount> byTarget = new HashMap<>();
        for (Backlog source : atSource) {
            Optional<Backlog> existing =
                    Optional.ofNullable(present.getOrDefault(source.label(), present.get(source.key())));
            if (source.subscription().isPresent()) {
                counterparts.put(source, existing.orElse(source));
            }
            if (!options.selection().test(source)) {
                continue;
            }
            Backlog target = to.counterpartOf(source, existing, subscriptions);
            MoveAccount account = accounts.computeIfAbsent(
                    source.label() + "\n" + source.own(), any -> new MoveAccount(source, target));
            account.source = source;
            account.target = target;
            account.exists = existing.isPresent();
            MoveAccount other = byTarget.put(target.label(), account);
            if (other != null) {
                String why =
                        other.source.own() + " and " + source.own() + " would become one; leave one out with --exclude";
                other.source = other.source.blockedIf(true, why);
                account.source = source.blockedIf(true, why);
            }
        }
        for (MoveAccount each : accounts.values()) {
            Backlog target = present.getOrDefault(each.target.label(), present.get(each.target.key()));
            each.atTarget = target == null ? 0 : target.counts().messages();
        }
    }

    /** Whether a pattern matches anything in the source's last list, selected or not. */
    boolean hasMatch(String pattern) {
        return atSource.stream().anyMatch(each -> each.matchesAny(List.of(pattern)));
    }

    private static boolean isProgress(Backlog backlog) {
        return backlog.isQueue() && backlog.name().startsWith(ProgressQueue.PREFIX);
    }

    /** Finds what would stop a backlog, without changing either broker. */
    void check() {
        for (MoveAccount each : accounts.values()) {
            if (each.left() > 0 && each.obstacle().isEmpty()) {
                attempt(each, () -> from.open(each.source).close());
            }
        }
    }

    /**
     * Runs one round on the last list.
     *
     * @param moved is given the size of each committed batch, on any thread
     * @return whether any message has left the source
     */
    boolean round(LongConsumer moved, BooleanSupplier stopped) throws JMSException, InterruptedException {
        List<MoveAccount> all = List.copyOf(accounts.values());
        all.forEach(each -> each.failure = "");
        // Topics come before their subscriptions.
        for (MoveAccount each : all.stream()
                .sorted(Comparator.comparing(
                        account -> account.source.subscription().isPresent()))
                .toList()) {
            if (!each.exists && each.isCreatable()) {
                attempt(each, () -> to.create(each.target));
            }
        }
        List<MoveAccount> due = all.stream().filter(this::isDue).toList();
        if (due.isEmpty()) {
            return false;
        }
        from.prepare(due.stream().map(each -> each.source).toList(), counterparts);
        long before = total(due);
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            List<Callable<Object>> moves = due.stream()
                    .map(each -> Executors.callable(() -> attempt(each, () -> move(each, moved, stopped))))
                    .toList();
            for (Future<Object> each : threads.invokeAll(moves)) {
                each.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } finally {
            threads.shutdownNow();
        }
        return total(due) > before;
    }

    private static long total(List<MoveAccount> accounts) {
        return accounts.stream()
                .mapToLong(each -> each.moved + each.repeated - each.unacknowledged)
                .sum();
    }

    private boolean isDue(MoveAccount account) {
        return account.failure.isEmpty()
                && account.obstacle().isEmpty()
                && (account.left() > 0
                        || progressQueues.contains(ProgressQueue.nameOf(from.jobOf(account.source)))
                        || (!account.visited && from.mayUndercount(account.source)));
    }

    private void move(MoveAccount account, LongConsumer moved, BooleanSupplier stopped)
            throws JMSException, IOException {
        if (stopped.getAsBoolean()) {
            return;
        }
        // Under a steady producer, a move without a limit would keep the other backlogs waiting.
        long limit = account.left() > 0 ? account.left() : UNCOUNTED_PER_ROUND;
        try (SourceQueue source = from.open(account.source);
                TargetQueue target = to.open(account.target, from.jobOf(account.source))) {
            Migration migration = new Migration(
                    source, target, from.address() + " " + account.target.argument(), options.propertiesAsText());
            try {
                LongConsumer counted = count -> account.moved += count;
                long before = account.moved;
                migration.runAtMost(limit, options.idleMs(), options.ignoreDelayed(), counted.andThen(moved), stopped);
                account.visited = account.left() > 0 || account.moved == before;
            } finally {
                long counted = Math.min(account.unacknowledged, migration.repeated());
                account.repeated += migration.repeated() - counted;
                account.unacknowledged += migration.unacknowledged() - counted;
                account.changed += migration.changed();
            }
        }
    }

    private interface Step {
        void run() throws JMSException, IOException;
    }

    /** One backlog's failure does not stop the others. */
    private static void attempt(MoveAccount account, Step step) {
        try {
            step.run();
        } catch (JMSException | IOException | CommandFailure e) {
            account.failure = e.getMessage() + (TransferOptions.isDuplicate(e) ? "; add --keep-duplicates" : "");
        }
    }

    /** Follows the last list. */
    void finish() throws JMSException {
        from.finish(atSource);
    }
}

package io.corduroy.client.engine;

import io.corduroy.client.engine.PendingRequest.Repetition;
import io.corduroy.protocol.codec.FrameCheck;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Opens and closes consumers and tracks their demand. A consumer of a partitioned destination is opened on all queue
 * partitions and appears to the session as one.
 */
final class ConsumerOpener {

    private final ResourceRegistry registry;
    private final ResourceOpener opener;
    private final SessionResumer resumption;
    private final ConsumerCloser ends;
    private final DurableSubscriptions subscriptions;
    private final CreditController credits;
    private final AcknowledgmentBatcher acknowledgments;

    /** Consumers of streams that are opening further queue partitions. */
    private final Set<Integer> widening = new HashSet<>();

    private int partitionCount;

    /** Whether a new consumer gets nothing before {@link #demand}. */
    boolean onDemand;

    ConsumerOpener(
            ResourceRegistry registry,
            ResourceOpener opener,
            SessionResumer resumption,
            ConsumerCloser ends,
            DurableSubscriptions subscriptions,
            CreditController credits,
            AcknowledgmentBatcher acknowledgments) {
        this.registry = registry;
        this.opener = opener;
        this.resumption = resumption;
        this.ends = ends;
        this.subscriptions = subscriptions;
        this.credits = credits;
        this.acknowledgments = acknowledgments;
    }

    void open(ConsumerSpec spec, Completion<Nothing> completion) {
        Optional<String> problem = FrameCheck.problemOfText("the selector", spec.selector());
        if (problem.isPresent()) {
            completion.onFailed(Failure.refused(ErrorCode.INVALID_SELECTOR, problem.get()));
        } else if (opener.needsGathering(spec.destination())) {
            opener.openQueuePartitions(
                    spec.destination(), true, completion.after(gathered -> subscribe(spec, completion)));
        } else {
            subscribe(spec, completion);
        }
    }

    private void subscribe(ConsumerSpec spec, Completion<Nothing> completion) {
        opener.openDestination(
                spec.destination(),
                true,
                completion.after(partition -> subscriptions.claimName(
                        spec,
                        opener.layoutOf(opener.destination(spec.destination(), true))
                                .partitionOf(0),
                        completion.after(free -> openAll(spec, completion)))));
    }

    private void openAll(ConsumerSpec spec, Completion<Nothing> completion) {
        DestinationState home = opener.destination(spec.destination(), true);
        int queuePartitions = opener.layoutOf(home).size();

        if (spec.mode().isBrowser() && spec.options().browsedPartition().isPresent()) {
            browseQueuePartition(spec, home, queuePartitions, completion);
            return;
        }
        if ((home.isStream() || home.isWildcard())
                && !spec.mode().isBrowser()
                && (queuePartitions == 1 || spec.mode() != Mode.EXCLUSIVE)) {
            openStream(spec, home, completion);
            return;
        }
        ReceiveWindow window = windowOf(spec, queuePartitions);
        if (queuePartitions == 1) {
            openQueuePartition(spec, opener.queuePartition(home, 0), window, completion);
        } else if (spec.mode() == Mode.EXCLUSIVE) {
            completion.onFailed(
                    Failure.invalid(
                            spec.destination() + " is partitioned across " + queuePartitions
                                    + " partitions and cannot have an exclusive consumer; message groups (JMSXGroupID) keep their order"));
        } else {
            openQueuePartitions(spec, home, window, 0, closingOnFailure(spec, window, completion));
        }
    }

    private void browseQueuePartition(
            ConsumerSpec spec, DestinationState home, int queuePartitions, Completion<Nothing> completion) {
        int number = spec.options().browsedPartition().orElseThrow();
        if (number >= 0 && number < queuePartitions) {
            openQueuePartition(spec, opener.queuePartition(home, number), windowOf(spec, 1), completion);
        } else {
            completion.onFailed(
                    Failure.refused(ErrorCode.DESTINATION_UNKNOWN, spec.destination() + " has no partition " + number));
        }
    }

    /** A consumer is open on all queue partitions or on none. */
    private Completion<Nothing> closingOnFailure(
            ConsumerSpec spec, ReceiveWindow window, Completion<Nothing> completion) {
        return Completion.of(completion::onDone, failure -> {
            window.end();
            widening.remove(spec.consumerId());
            ends.closeAll(spec.consumerId());
            completion.onFailed(failure);
        });
    }

    /**
     * Queue partition 0 comes first, and decides between competing subscribers. The layout is read after that: a
     * widening either shows in it, or finds the subscription on queue partition 0 and copies it.
     */
    private void openStream(ConsumerSpec spec, DestinationState home, Completion<Nothing> completion) {
        ReceiveWindow window = windowOf(spec, opener.layoutOf(home).size());
        Completion<Nothing> whole = closingOnFailure(spec, window, completion);
        Completion<Nothing> current = whole.after(read -> widen(spec, home, window, 1, whole));
        widening.add(spec.consumerId());
        openQueuePartition(
                spec,
                opener.queuePartition(home, 0),
                window,
                whole.after(open -> opener.submit(resumption.layoutRequest(home, current))));
    }

    /** Extends the consumers of wildcard topics to partitions that were added. */
    void followPartitions() {
        int count = registry.image().partitions().size();
        if (count != partitionCount) {
            partitionCount = count;
            registry.consumers().stream()
                    .map(consumer -> consumer.destination)
                    .filter(each -> each.isHome() && each.isWildcard())
                    .distinct()
                    .forEach(this::onWidened);
        }
    }

    /** Extends the open consumers of a stream to its new queue partitions. */
    void onWidened(DestinationState home) {
        for (ConsumerState first : registry.consumers()) {
            if (first.queuePartition() == 0
                    && first.destination.isQueuePartitionOf(home)
                    && first.takesDeliveries()
                    && !first.isBrowser()
                    && widening.add(first.id())) {
                first.window.extended = true;
                widen(
                        first.spec,
                        home,
                        first.window,
                        first.window.queuePartitions(),
                        Completion.of(open -> {}, failure -> {
                            widening.remove(first.id());
                            if (!first.window.hasEnded() && registry.isOpen(first.spec.sessionId())) {
                                ends.onFailed(first, failure);
                            }
                        }));
            }
        }
    }

    private void widen(
            ConsumerSpec spec, DestinationState home, ReceiveWindow window, int from, Completion<Nothing> completion) {
        int queuePartitions = opener.layoutOf(home).size();
        if (from >= queuePartitions) {
            widening.remove(spec.consumerId());
            completion.onDone(Nothing.NOTHING);
            return;
        }
        window.widen(queuePartitions);
        openQueuePartitions(
                spec,
                home,
                window,
                from,
                completion.after(open -> widen(spec, home, window, queuePartitions, completion)));
    }

    private void openQueuePartitions(
            ConsumerSpec spec, DestinationState home, ReceiveWindow window, int from, Completion<Nothing> completion) {
        int queuePartitions = window.queuePartitions();
        Countdown all = Countdown.awaitingAll(queuePartitions - from, completion);
        for (int queuePartition = from; queuePartition < queuePartitions; queuePartition++) {
            openQueuePartition(spec, opener.queuePartition(home, queuePartition), window, all);
        }
    }

    private void openQueuePartition(
            ConsumerSpec spec, DestinationState queuePartition, ReceiveWindow window, Completion<Nothing> completion) {
        if (queuePartition.isWildcard()) {
            queuePartition.invalidate(); // refresh, so that the partition does not delete it as unused
        }
        opener.whenOpen(
                queuePartition,
                completion.after(partition -> openOn(new ConsumerState(spec, queuePartition, window), completion)));
    }

    private void openOn(ConsumerState consumer, Completion<Nothing> completion) {
        if (!registry.isOpen(consumer.spec.sessionId())) { // closed while its destination was being resolved
            completion.onFailed(Failure.sessionClosed());
            return;
        }
        if (consumer.window.hasEnded()) {
            completion.onFailed(Failure.refused(
                    ErrorCode.DESTINATION_UNKNOWN, consumer.destination.name + " was deleted meanwhile"));
            return;
        }
        registry.add(consumer);
        opener.submit(new PendingRequest(
                consumer.partition(),
                Repetition.REPEATED,
                id -> resumption.openFrame(consumer, id),
                response -> {
                    if (consumer.state == ConsumerState.State.OPENING) {
                        consumer.state = ConsumerState.State.OPEN;
                    }
                    completion.onDone(Nothing.NOTHING);
                    credits.grant(consumer, true);
                },
                failure -> {
                    if (failure.code() == ErrorCode.DESTINATION_UNKNOWN) {
                        consumer.destination.onUnknown();
                    }
                    registry.remove(consumer);
                    completion.onFailed(failure.naming(consumer.destination.name));
                }));
    }

    // Flow control

    private ReceiveWindow windowOf(ConsumerSpec spec, int queuePartitions) {
        ReceiveWindow window =
                new ReceiveWindow(spec.prefetch(), spec.prefetchBytes(), queuePartitions, registry.tuning);
        window.limit = onDemand ? 0 : Integer.MAX_VALUE;
        window.exact = onDemand
                && spec.mode() == Mode.SHARED
                && spec.subscription().kind().isShared();
        return window;
    }

    void demand(int consumerId, int limit) {
        registry.anyQueuePartition(consumerId).ifPresent(queuePartition -> queuePartition.window.limit = limit);
    }

    void restoreWindow(int consumerId) {
        registry.anyQueuePartition(consumerId).ifPresent(queuePartition -> queuePartition.window.restore());
        credits.grantAll(consumerId, true);
    }

    void keepRoom(int consumerId, int count) {
        registry.anyQueuePartition(consumerId).ifPresent(queuePartition -> queuePartition.window.leastRoom = count);
    }

    void pull(int consumerId) {
        List<ConsumerState> queuePartitions = registry.queuePartitions(consumerId);
        if (!queuePartitions.isEmpty()) {
            ReceiveWindow window = queuePartitions.get(0).window;
            window.onPull();
            if (window.isOfSeveral()) {
                ask(queuePartitions, window.nextToAsk());
            } else {
                credits.grant(queuePartitions.get(0), true);
            }
        }
    }

    /**
     * Asks one queue partition at a time until one has a message: asking all at once would fetch extra messages that
     * must be released. A queue partition that was asked may send the next message it gets.
     */
    private void ask(List<ConsumerState> queuePartitions, int first) {
        ConsumerState requested = queuePartitions.get(first % queuePartitions.size());
        List<ConsumerState> others = queuePartitions.stream()
                .filter(queuePartition -> queuePartition != requested)
                .toList();
        credits.grant(requested, true);
        if (others.isEmpty()) {
            return;
        }
        if (!opener.attached(requested.partition())) {
            ask(others, first); // it gets its credit when it is attached again
        } else {
            drain(
                    requested,
                    Completion.of(
                            nothing -> {
                                if (requested.window.isPulling()) {
                                    ask(others, first);
                                }
                            },
                            failure -> {}));
        }
    }

    void wanted(int consumerId) {
        registry.anyQueuePartition(consumerId).ifPresent(queuePartition -> queuePartition.window.onWanted());
        credits.grantAll(consumerId, true);
    }

    void endPull(int consumerId) {
        registry.anyQueuePartition(consumerId).ifPresent(queuePartition -> queuePartition.window.onPullEnded());
    }

    void taken(int consumerId, int count) {
        registry.anyQueuePartition(consumerId).ifPresent(queuePartition -> {
            queuePartition.window.onTaken(count);
            queuePartition.window.onWanted();
            credits.grantAll(consumerId, false);
        });
    }

    void taken(int consumerId, int count, long nowMs) {
        registry.anyQueuePartition(consumerId).ifPresent(queuePartition -> {
            if (queuePartition.window.onTaken(count, nowMs)) {
                registry.forEachQueuePartition(consumerId, credits::withdrawSurplus);
            }
            if (count > 0 && queuePartition.window.hoards()) {
                registry.forEachQueuePartition(consumerId, credits::returnHoard);
            }
            queuePartition.window.onWanted();
            credits.grantAll(consumerId, false);
        });
    }

    // Drain and fetch

    /** Drains every queue partition of a consumer. */
    void drain(int consumerId, Completion<Nothing> completion) {
        List<ConsumerState> queuePartitions = registry.queuePartitions(consumerId);
        if (queuePartitions.isEmpty()) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        acknowledgments.sendOf(queuePartitions.get(0).spec.sessionId());
        // Without credit the broker would respond at once, whatever the queue holds.
        queuePartitions.get(0).window.whenUnthrottled(() -> drainAll(registry.queuePartitions(consumerId), completion));
    }

    private void drainAll(List<ConsumerState> queuePartitions, Completion<Nothing> completion) {
        if (queuePartitions.isEmpty()) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        ReceiveWindow window = queuePartitions.get(0).window;
        int consumerId = queuePartitions.get(0).id();
        if (window.isOfSeveral()) {
            credits.grantAll(consumerId, true); // without prefetch only one may have been asked
        } else {
            credits.bytes.grant(queuePartitions.get(0));
        }
        long exchanges = window.exchanges;
        Completion<Nothing> responded = completion.after(all -> {
            if ((credits.exact.mayHaveMore(window, consumerId, exchanges)
                            && credits.bytes.hasRoom(queuePartitions.get(0)))
                    || credits.bytes.mayHaveMore(queuePartitions, exchanges)) {
                drain(consumerId, completion);
            } else {
                completion.onDone(all);
            }
        });
        Countdown.forEach(queuePartitions, responded, this::drain);
    }

    private void drain(ConsumerState queuePartition, Completion<Nothing> completion) {
        if (queuePartition.state == ConsumerState.State.OPENING && widening.contains(queuePartition.id())) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        opener.submit(
                queuePartition.partition(),
                Repetition.REPEATED_UNLESS_EXPIRED,
                id -> new ClientFrame.Drain(queuePartition.partition(), id, queuePartition.wireId()),
                completion);
    }

    void fetchChunk(int consumerId, int lane, long sequence, int chunk, Completion<ByteBuffer> completion) {
        Optional<ConsumerState> found =
                registry.queuePartition(consumerId, PartitionedSequence.queuePartitionOf(sequence));
        if (found.isEmpty()) {
            completion.onFailed(Failure.refused(
                    ErrorCode.DELIVERY_UNKNOWN, "the consumer is closed; the rest of the message body is unavailable"));
            return;
        }
        int partition = found.get().partition();
        long inLane = PartitionedSequence.inLane(sequence);
        opener.submit(PendingRequest.expecting(
                ServerFrame.Chunk.class,
                partition,
                Repetition.REPEATED,
                id -> new ClientFrame.FetchChunk(partition, id, found.get().wireId(), lane, inLane, chunk),
                got -> completion.onDone(FrameDispatcher.copy(got.bytes())),
                completion::onFailed));
    }

    // Closing

    void close(int consumerId, List<LaneRange> unseen, Completion<Nothing> completion) {
        List<ConsumerState> queuePartitions = registry.queuePartitions(consumerId);
        if (queuePartitions.isEmpty()) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        acknowledgments.sendOf(queuePartitions.get(0).spec.sessionId());
        Completion<Nothing> all =
                queuePartitions.size() == 1 ? completion : Countdown.awaitingAll(queuePartitions.size(), completion);
        queuePartitions.get(0).window.end();
        Map<Integer, List<LaneRange>> unseenByQueuePartition = PartitionedSequence.byQueuePartition(unseen);
        for (ConsumerState queuePartition : queuePartitions) {
            opener.attached(queuePartition.partition());
            ends.close(
                    queuePartition,
                    unseenByQueuePartition.getOrDefault(queuePartition.queuePartition(), List.of()),
                    all);
        }
    }
}

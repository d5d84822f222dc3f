package io.corduroy.client.engine;

import io.corduroy.client.engine.Request.Repetition;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.codec.FrameCheck;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.frame.ServerFrame;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Opens and closes consumers and tracks their demand. A consumer of a partitioned destination is opened on all shares
 * and appears to the session as one.
 */
final class Consumers {

    private final Registry registry;
    private final ResourceOpener opener;
    private final Resumption resumption;
    private final ConsumerCloser ends;
    private final Subscriptions subscriptions;
    private final Credits credits;
    private final Acknowledgments acknowledgments;

    /** Consumers of streams that are opening further shares. */
    private final Set<Integer> widening = new HashSet<>();

    private int partitionCount;

    /** Whether a new consumer gets nothing before {@link #demand}. */
    boolean onDemand;

    Consumers(
            Registry registry,
            ResourceOpener opener,
            Resumption resumption,
            ConsumerCloser ends,
            Subscriptions subscriptions,
            Credits credits,
            Acknowledgments acknowledgments) {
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
            opener.openShares(spec.destination(), true, completion.after(gathered -> subscribe(spec, completion)));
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
        int shares = opener.layoutOf(home).size();

        if (spec.mode().isBrowser() && spec.options().browsedPartition().isPresent()) {
            browseShare(spec, home, shares, completion);
            return;
        }
        if ((home.isStream() || home.isWildcard())
                && !spec.mode().isBrowser()
                && (shares == 1 || spec.mode() != Mode.EXCLUSIVE)) {
            openStream(spec, home, completion);
            return;
        }
        ReceiveWindow window = windowOf(spec, shares);
        if (shares == 1) {
            openShare(spec, opener.share(home, 0), window, completion);
        } else if (spec.mode() == Mode.EXCLUSIVE) {
            completion.onFailed(
                    Failure.invalid(
                            spec.destination() + " is partitioned across " + shares
                                    + " partitions and cannot have an exclusive consumer; message groups (JMSXGroupID) keep their order"));
        } else {
            openShares(spec, home, window, 0, closingOnFailure(spec, window, completion));
        }
    }

    private void browseShare(ConsumerSpec spec, DestinationState home, int shares, Completion<Nothing> completion) {
        int number = spec.options().browsedPartition().orElseThrow();
        if (number >= 0 && number < shares) {
            openShare(spec, opener.share(home, number), windowOf(spec, 1), completion);
        } else {
            completion.onFailed(
                    Failure.refused(ErrorCode.DESTINATION_UNKNOWN, spec.destination() + " has no partition " + number));
        }
    }

    /** A consumer is open on all shares or on none. */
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
     * Share 0 comes first, and decides between competing subscribers. The layout is read after that: a widening either shows in
     * it, or finds the subscription on share 0 and copies it.
     */
    private void openStream(ConsumerSpec spec, DestinationState home, Completion<Nothing> completion) {
        ReceiveWindow window = windowOf(spec, opener.layoutOf(home).size());
        Completion<Nothing> whole = closingOnFailure(spec, window, completion);
        Completion<Nothing> current = whole.after(read -> widen(spec, home, window, 1, whole));
        widening.add(spec.consumerId());
        openShare(
                spec,
                opener.share(home, 0),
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

    /** Extends the open consumers of a stream to its new shares. */
    void onWidened(DestinationState home) {
        for (ConsumerState first : registry.consumers()) {
            if (first.share() == 0
                    && first.destination.isShareOf(home)
                    && first.takesDeliveries()
                    && !first.isBrowser()
                    && widening.add(first.id())) {
                first.window.extended = true;
                widen(first.spec, home, first.window, first.window.shares(), Completion.of(open -> {}, failure -> {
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
        int shares = opener.layoutOf(home).size();
        if (from >= shares) {
            widening.remove(spec.consumerId());
            completion.onDone(Nothing.NOTHING);
            return;
        }
        window.widen(shares);
        openShares(spec, home, window, from, completion.after(open -> widen(spec, home, window, shares, completion)));
    }

    private void openShares(
            ConsumerSpec spec, DestinationState home, ReceiveWindow window, int from, Completion<Nothing> completion) {
        int shares = window.shares();
        Countdown all = Countdown.awaitingAll(shares - from, completion);
        for (int share = from; share < shares; share++) {
            openShare(spec, opener.share(home, share), window, all);
        }
    }

    private void openShare(
            ConsumerSpec spec, DestinationState share, ReceiveWindow window, Completion<Nothing> completion) {
        if (share.isWildcard()) {
            share.invalidate(); // refresh, so that the partition does not delete it as unused
        }
        opener.whenOpen(
                share, completion.after(partition -> openOn(new ConsumerState(spec, share, window), completion)));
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
        opener.submit(new Request(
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

    private ReceiveWindow windowOf(ConsumerSpec spec, int shares) {
        ReceiveWindow window = new ReceiveWindow(spec.prefetch(), spec.prefetchBytes(), shares, registry.tuning);
        window.limit = onDemand ? 0 : Integer.MAX_VALUE;
        window.exact = onDemand
                && spec.mode() == Mode.SHARED
                && spec.subscription().kind().isShared();
        return window;
    }

    void demand(int consumerId, int limit) {
        registry.anyShare(consumerId).ifPresent(share -> share.window.limit = limit);
    }

    void restoreWindow(int consumerId) {
        registry.anyShare(consumerId).ifPresent(share -> share.window.restore());
        credits.grantAll(consumerId, true);
    }

    void keepRoom(int consumerId, int count) {
        registry.anyShare(consumerId).ifPresent(share -> share.window.leastRoom = count);
    }

    void pull(int consumerId) {
        List<ConsumerState> shares = registry.shares(consumerId);
        if (!shares.isEmpty()) {
            ReceiveWindow window = shares.get(0).window;
            window.onPull();
            if (window.isOfSeveral()) {
                ask(shares, window.nextToAsk());
            } else {
                credits.grant(shares.get(0), true);
            }
        }
    }

    /**
     * Asks one share at a time until one has a message: asking all at once would fetch extra messages that must be
     * released. A share that was asked may send the next message it gets.
     */
    private void ask(List<ConsumerState> shares, int first) {
        ConsumerState requested = shares.get(first % shares.size());
        List<ConsumerState> others =
                shares.stream().filter(share -> share != requested).toList();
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
        registry.anyShare(consumerId).ifPresent(share -> share.window.onWanted());
        credits.grantAll(consumerId, true);
    }

    void endPull(int consumerId) {
        registry.anyShare(consumerId).ifPresent(share -> share.window.onPullEnded());
    }

    void taken(int consumerId, int count) {
        registry.anyShare(consumerId).ifPresent(share -> {
            share.window.onTaken(count);
            share.window.onWanted();
            credits.grantAll(consumerId, false);
        });
    }

    void taken(int consumerId, int count, long nowMs) {
        registry.anyShare(consumerId).ifPresent(share -> {
            if (share.window.onTaken(count, nowMs)) {
                registry.forEachShare(consumerId, credits::withdrawSurplus);
            }
            if (count > 0 && share.window.hoards()) {
                registry.forEachShare(consumerId, credits::returnHoard);
            }
            share.window.onWanted();
            credits.grantAll(consumerId, false);
        });
    }

    // Drain and fetch

    /** Drains every share of a consumer. */
    void drain(int consumerId, Completion<Nothing> completion) {
        List<ConsumerState> shares = registry.shares(consumerId);
        if (shares.isEmpty()) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        acknowledgments.sendOf(shares.get(0).spec.sessionId());
        // Without credit the broker would respond at once, whatever the queue holds.
        shares.get(0).window.whenUnthrottled(() -> drainAll(registry.shares(consumerId), completion));
    }

    private void drainAll(List<ConsumerState> shares, Completion<Nothing> completion) {
        if (shares.isEmpty()) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        ReceiveWindow window = shares.get(0).window;
        int consumerId = shares.get(0).id();
        if (window.isOfSeveral()) {
            credits.grantAll(consumerId, true); // without prefetch only one may have been asked
        } else {
            credits.bytes.grant(shares.get(0));
        }
        long exchanges = window.exchanges;
        Completion<Nothing> responded = completion.after(all -> {
            if ((credits.exact.mayHaveMore(window, consumerId, exchanges) && credits.bytes.hasRoom(shares.get(0)))
                    || credits.bytes.mayHaveMore(shares, exchanges)) {
                drain(consumerId, completion);
            } else {
                completion.onDone(all);
            }
        });
        Countdown.forEach(shares, responded, this::drain);
    }

    private void drain(ConsumerState share, Completion<Nothing> completion) {
        if (share.state == ConsumerState.State.OPENING && widening.contains(share.id())) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        opener.submit(
                share.partition(),
                Repetition.REPEATED_UNLESS_EXPIRED,
                id -> new ClientFrame.Drain(share.partition(), id, share.wireId()),
                completion);
    }

    void fetchChunk(int consumerId, int lane, long sequence, int chunk, Completion<ByteBuffer> completion) {
        Optional<ConsumerState> found = registry.share(consumerId, ShareSequence.shareOf(sequence));
        if (found.isEmpty()) {
            completion.onFailed(Failure.refused(
                    ErrorCode.DELIVERY_UNKNOWN, "the consumer is closed; the rest of the message body is unavailable"));
            return;
        }
        int partition = found.get().partition();
        long inLane = ShareSequence.inLane(sequence);
        opener.submit(Request.expecting(
                ServerFrame.Piece.class,
                partition,
                Repetition.REPEATED,
                id -> new ClientFrame.FetchPiece(partition, id, found.get().wireId(), lane, inLane, chunk),
                got -> completion.onDone(FrameDispatcher.copy(got.bytes())),
                completion::onFailed));
    }

    // Closing

    void close(int consumerId, List<LaneRange> unseen, Completion<Nothing> completion) {
        List<ConsumerState> shares = registry.shares(consumerId);
        if (shares.isEmpty()) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        acknowledgments.sendOf(shares.get(0).spec.sessionId());
        Completion<Nothing> all = shares.size() == 1 ? completion : Countdown.awaitingAll(shares.size(), completion);
        shares.get(0).window.end();
        Map<Integer, List<LaneRange>> unseenByShare = ShareSequence.byShare(unseen);
        for (ConsumerState share : shares) {
            opener.attached(share.partition());
            ends.close(share, unseenByShare.getOrDefault(share.share(), List.of()), all);
        }
    }
}

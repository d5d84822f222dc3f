package io.corduroy.broker.consume;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.attachment.TransactionDraft;
import io.corduroy.broker.attachment.WorkQueue;
import io.corduroy.broker.collection.MessageKey;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.delivery.BodyChunkReader;
import io.corduroy.broker.delivery.BrowseOrder;
import io.corduroy.broker.delivery.Browser;
import io.corduroy.broker.delivery.Consumer;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.delivery.MessageHolder;
import io.corduroy.broker.delivery.RangeBuilder;
import io.corduroy.broker.delivery.RedeliveryPolicy;
import io.corduroy.broker.delivery.SessionName;
import io.corduroy.broker.delivery.SubscriptionDelivery;
import io.corduroy.broker.delivery.UndecidedSession;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.timer.RedeliveryHandler;
import io.corduroy.broker.transaction.TransactionHandler;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.consumer.ConsumerOptions;
import io.corduroy.protocol.frame.ClientFrame.Acknowledge;
import io.corduroy.protocol.frame.ClientFrame.FetchChunk;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import io.corduroy.protocol.frame.ClientFrame.Release;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Processes acknowledgments, releases and claims of deliveries. */
public final class SettlementHandler {
    private final PartitionState state;
    private final Journal journal;
    private final Dispatcher dispatcher;
    private final TransactionHandler transactions;
    private final RedeliveryHandler redelivery;
    private final AttachedClients clients;
    public final ReceiptCollector receipts;

    public SettlementHandler(
            PartitionState state,
            Journal journal,
            Dispatcher dispatcher,
            TransactionHandler transactions,
            RedeliveryHandler redelivery,
            AttachedClients clients) {
        this.state = state;
        this.journal = journal;
        this.dispatcher = dispatcher;
        this.transactions = transactions;
        this.redelivery = redelivery;
        this.clients = clients;
        this.receipts = new ReceiptCollector(journal, this::acknowledgeHeld);
    }

    /** Restores the holders of messages that an earlier epoch left in open transactions or redelivery delays. */
    public void onEpochStarted() {
        state.transactions().forEach(open -> {
            MessageHolder holder = transactions.earlier(open).holder;
            open.forEachAcknowledged((number, range) -> {
                Subscription subscription = state.subscription(number);
                for (long s = range.firstSequence(); s <= range.lastSequence() && subscription != null; s++) {
                    inherit(subscription, range.lane(), s, holder);
                }
            });
        });
        state.subscriptions()
                .forEach(subscription -> subscription.forEachDelayedRedelivery(0, (key, untilMs) -> {
                    long sequence = MessageKey.sequenceOf(key);
                    inherit(subscription, MessageKey.laneOf(key), sequence, MessageHolder.Nobody.DELAYED);
                }));
    }

    private void inherit(Subscription subscription, int lane, long sequence, MessageHolder holder) {
        LaneProgress progress = subscription.lane(lane);
        if (progress != null && progress.isTaken(sequence)) {
            dispatcher.of(subscription).inherit(lane, sequence, holder);
        }
    }

    // Acknowledging

    public void onAcknowledge(AttachedClient client, Acknowledge command) {
        Consumer consumer = client.consumers.get(command.consumerId());
        SubscriptionDelivery delivery = consumer == null ? null : consumer.delivery();
        if (consumer == null || delivery == null) {
            client.link.failed(
                    command.requestId(),
                    ErrorCode.DELIVERY_UNKNOWN,
                    "consumer " + command.consumerId() + " is not open and has no unacknowledged messages");
            return;
        }
        AttachedClient.LinkSide link = client.link;
        if (RangeSlices.fitOneSlice(client.work, command.ranges())) {
            long withOthers = acknowledge(client, command, consumer, delivery, LaneRanges.normalized(command.ranges()));
            respond(link, command, consumer, delivery, withOthers);
            return;
        }
        long[] withOthers = {0};
        RangeSlices.ofRequest(
                client.work,
                command.ranges(),
                command.transaction() == 0 ? pendingOf(delivery) : consumer::nextHeld,
                slice -> withOthers[0] += acknowledge(client, command, consumer, delivery, slice));
        client.work.then(() -> respond(link, command, consumer, delivery, withOthers[0]));
    }

    private static RangeSlices.Seek pendingOf(SubscriptionDelivery delivery) {
        return (lane, from) -> {
            LaneProgress progress = delivery.subscription().lane(lane);
            return progress == null ? -1 : progress.nextPending(from);
        };
    }

    private long acknowledge(
            AttachedClient client,
            Acknowledge command,
            Consumer consumer,
            SubscriptionDelivery delivery,
            List<LaneRange> ranges) {
        consumer.onSeen(ranges);
        if (command.transaction() != 0) {
            acknowledgeIn(client, command, consumer, delivery, ranges);
            return 0;
        }
        long withOthers = acknowledge(client, consumer, delivery, ranges);
        consumer.settleFormer(ranges);
        return withOthers;
    }

    /** Acknowledges the messages that a consumer still holds, without a response. */
    private void acknowledgeHeld(AttachedClient client, Consumer consumer, List<LaneRange> ranges) {
        SubscriptionDelivery delivery = consumer.delivery();
        List<LaneRange> held = heldOf(consumer, ranges);
        if (delivery != null && !held.isEmpty() && client.has(consumer)) {
            consumer.onSeen(held);
            acknowledge(client, consumer, delivery, held);
            consumer.settleFormer(held);
        }
    }

    private void respond(
            AttachedClient.LinkSide link,
            Acknowledge command,
            Consumer consumer,
            SubscriptionDelivery delivery,
            long withOthers) {
        delivery.forgetIfIdle(consumer);
        endIfUnused(delivery);
        if (withOthers == 0 && (command.transaction() != 0 || command.patient())) {
            journal.doneOnceApplied(link, command.requestId());
        } else if (withOthers == 0) {
            journal.doneWhenApplied(link, command.requestId());
        } else {
            String text = withOthers
                    + " of the messages were dispatched to other consumers while this client was disconnected, and may be"
                    + " delivered twice; the rest is acknowledged";
            journal.whenApplied(() -> link.failed(command.requestId(), ErrorCode.DELIVERY_UNKNOWN, text));
        }
    }

    /** Returns how many of the messages now belong to other clients and stay unacknowledged. */
    private long acknowledge(
            AttachedClient client, Consumer consumer, SubscriptionDelivery delivery, List<LaneRange> ranges) {
        Subscription subscription = delivery.subscription();
        List<LaneRange> durable = new ArrayList<>(ranges.size());
        RangeBuilder accepted = new RangeBuilder();
        long withOthers = selectAcknowledgeable(client, consumer, delivery, ranges, accepted);
        for (LaneRange range : accepted.build()) {
            client.traffic().acknowledged.add(range.count(), journal.nowMs());
            if (subscription.isDurable(range.lane())) {
                durable.add(range);
                continue;
            }
            handOver(delivery, range, consumer.sessionName());
            state.transientChanges().acknowledge(subscription, range);
        }
        if (!durable.isEmpty()) {
            journal.appendLingering(
                    durable,
                    part -> journal.write.acknowledged(subscription.id(), 0, part),
                    subscription.destination());
            durable.forEach(range -> handOver(delivery, range, consumer.sessionName()));
        }
        return withOthers;
    }

    /**
     * Selects the messages that may be acknowledged outside a transaction: those that this consumer holds, and those
     * available or delayed since its client was dropped. It excludes messages that other consumers could see after the
     * acknowledgment.
     *
     * @return the number of excluded messages
     */
    private long selectAcknowledgeable(
            AttachedClient client,
            Consumer consumer,
            SubscriptionDelivery delivery,
            List<LaneRange> ranges,
            RangeBuilder accepted) {
        long[] withOthers = {0};
        LaneRanges.forEachPending(delivery.subscription(), ranges, (progress, lane, s) -> {
            MessageHolder owner = delivery.owner(lane, s);
            if (owner instanceof SessionName) {
                return; // its acknowledgment is already appended
            }
            if (mayAcknowledge(client, consumer, owner)
                    && !(owner == MessageHolder.Nobody.DELAYED
                            && redelivery.isReturning(delivery.subscription(), lane, s))
                    && !isWithheldFrom(client, delivery.subscription(), lane, s)) {
                take(progress, s);
                accepted.add(lane, s);
            } else {
                withOthers[0]++;
            }
        });
        return withOthers[0];
    }

    /** Another consumer of the same client would still pass the message to its application. */
    private static boolean mayAcknowledge(AttachedClient client, Consumer consumer, @Nullable MessageHolder owner) {
        return owner == null
                || owner == MessageHolder.Nobody.DELAYED
                || (owner instanceof Consumer holder && holder.id() == consumer.id() && client.has(holder));
    }

    /**
     * Whether an available message is withheld from this client. Either other clients of the previous epoch have yet to
     * claim theirs, or this client was dropped and earlier messages of the group may be dispatched elsewhere or
     * redelivered.
     */
    private boolean isWithheldFrom(AttachedClient client, Subscription subscription, int lane, long sequence) {
        LaneProgress progress = subscription.lane(lane);
        if (progress == null || !subscription.isDurable(lane) || progress.isTaken(sequence)) {
            return false;
        }
        boolean awaitsOthers = dispatcher.isWithholding(subscription)
                && sequence < progress.redeliveredBelow()
                && !clients.isAwaited(client);
        // An acknowledgment from before a rewind must not remove the replayed message.
        boolean mayBeReplayed = state.replays().wasRewound(subscription) && !clients.isAwaited(client);
        return awaitsOthers
                || mayBeReplayed
                || (client.wasDropped && subscription.destination().hasHadGroups());
    }

    private static void take(LaneProgress progress, long sequence) {
        if (!progress.isTaken(sequence)) {
            progress.take(sequence);
        }
    }

    private static void handOver(SubscriptionDelivery delivery, LaneRange range, MessageHolder to) {
        for (long s = range.firstSequence(); s <= range.lastSequence(); s++) {
            Consumer holder = delivery.holder(range.lane(), s);
            if (holder != null) {
                holder.letGo(range.lane(), s, to);
            }
        }
    }

    private void acknowledgeIn(
            AttachedClient client,
            Acknowledge command,
            Consumer consumer,
            SubscriptionDelivery delivery,
            List<LaneRange> ranges) {
        TransactionDraft draft = transactions.draft(client, command.sessionId(), command.transaction());
        if (draft == null) {
            return; // a retry for a decided transaction
        }
        Subscription subscription = delivery.subscription();
        List<LaneRange> held = heldOf(consumer, ranges);
        List<LaneRange> durable = held.stream()
                .filter(range -> subscription.isDurable(range.lane()))
                .toList();
        if (!durable.isEmpty()) {
            journal.appendLingering(
                    durable,
                    part -> journal.write.acknowledged(subscription.id(), draft.id, part),
                    subscription.destination());
            draft.needsFsync |= journal.fsyncs(subscription.destination());
        }
        consumer.settleFormer(held);
        draft.holder.onAcknowledged(consumer);
        for (LaneRange range : held) {
            handOver(delivery, range, draft.holder);
            draft.acknowledgments += range.count();
            client.traffic().acknowledged.add(range.count(), journal.nowMs());
            draft.acknowledged.add(
                    new TransactionDraft.HeldBefore(subscription, consumer.id(), consumer.redelivery(), range));
        }
    }

    /** The part of the ranges that the consumer holds; others may have received the rest during a disconnect. */
    private static List<LaneRange> heldOf(Consumer consumer, List<LaneRange> ranges) {
        RangeBuilder held = new RangeBuilder();
        // The cost depends on what the consumer holds, not on the length of the client's ranges.
        for (LaneRange range : ranges) {
            consumer.heldWithin(range).forEach(held::add);
        }
        return held.build();
    }

    // Returning

    public void onRelease(AttachedClient client, Release command) {
        Consumer consumer = client.consumers.get(command.consumerId());
        AttachedClient.LinkSide link = client.link;
        if (consumer != null && command.isReport()) {
            reserveReported(client, consumer, command.ranges());
        } else if (consumer != null && command.isTooLarge()) {
            RangeSlices.ofRequest(
                    client.work,
                    command.ranges(),
                    consumer::nextHeld,
                    slice -> consumer.onTooLarge(heldOf(consumer, slice)));
        } else if (consumer != null && command.isFlag()) {
            RangeSlices.ofRequest(client.work, command.ranges(), consumer::nextHeld, slice -> flag(consumer, slice));
        } else if (consumer != null) {
            // Only the first slice responds to a recall: a later recall gets a response of its own.
            boolean[] endsRecall = {!command.unsolicited() && consumer.isRecalled()};
            RangeSlices.ofRequest(client.work, command.ranges(), consumer::nextHeld, slice -> {
                if (command.seen() && command.dead()) {
                    releaseDead(consumer, slice);
                } else if (command.seen()) {
                    releaseSeen(consumer, slice, command.unsolicited());
                } else {
                    releaseUnseen(consumer, slice, endsRecall[0], command.dead());
                }
                endsRecall[0] = false;
                consumer.settleFormer(slice);
            });
            client.work.pauseDispatch(consumer.delivery());
        }
        client.work.then(() -> {
            if (consumer != null && consumer.isClosed()) {
                forgetIfDone(client, consumer);
            }
            journal.doneWhenApplied(link, command.requestId());
        });
    }

    /** Drops a closed consumer, unless it holds a message or a rollback may give it one. */
    void forgetIfDone(AttachedClient client, Consumer consumer) {
        if (consumer.heldCount() == 0
                && client.consumers.get(consumer.id()) == consumer
                && !transactions.mayReturnTo(client, consumer)) {
            client.consumers.remove(consumer.id());
            clients.onConsumerEnded(client);
        }
    }

    /** Only a new leader needs the report. */
    private void reserveReported(AttachedClient client, Consumer consumer, List<LaneRange> ranges) {
        SubscriptionDelivery delivery = consumer.delivery();
        if (delivery != null && clients.isAwaited(client)) {
            RangeSlices.ofRequest(
                    client.work,
                    ranges,
                    pendingOf(delivery),
                    slice -> LaneRanges.forEachPending(delivery.subscription(), slice, (progress, lane, s) -> {
                        if (s < progress.redeliveredBelow()) {
                            delivery.onReleasedBefore(consumer, lane, s);
                        }
                    }));
        }
    }

    private void flag(Consumer consumer, List<LaneRange> ranges) {
        SubscriptionDelivery delivery = consumer.delivery();
        if (delivery != null && !delivery.subscription().isDeleted()) {
            int mostApart = journal.tuning().get(Threshold.FLAGGED_APART);
            heldOf(consumer, ranges).forEach(range -> delivery.subscription().flag(range, mostApart));
            clients.onFlagged(delivery.subscription());
        }
    }

    private void releaseSeen(Consumer consumer, List<LaneRange> ranges, boolean unsolicited) {
        consumer.onSeen(ranges);
        RedeliveryPolicy policy = consumer.redelivery();
        returnCounted(
                consumer,
                heldOf(consumer, ranges),
                unsolicited ? policy.withoutDelay().withoutLimit() : policy);
    }

    /** Nothing returns to the subscription, so nothing is recalled. */
    private void releaseDead(Consumer consumer, List<LaneRange> ranges) {
        consumer.onSeen(ranges);
        SubscriptionDelivery delivery = consumer.delivery();
        List<LaneRange> held = heldOf(consumer, ranges);
        if (delivery == null || held.isEmpty() || delivery.subscription().isDeleted()) {
            return;
        }
        if (redelivery.deadLetter(delivery.subscription(), consumer.redelivery(), held)) {
            held.forEach(range -> handOver(delivery, range, consumer.sessionName()));
            delivery.forgetIfIdle(consumer);
        } else {
            returnCounted(consumer, held, consumer.redelivery().forRejectedDeadLetters());
        }
    }

    private void releaseUnseen(Consumer consumer, List<LaneRange> ranges, boolean endsRecall, boolean declined) {
        List<LaneRange> held = heldOf(consumer, ranges);
        SubscriptionDelivery delivery = consumer.delivery();
        if (delivery != null) {
            if (declined) {
                delivery.onDeclined(consumer, held);
            } else {
                delivery.onGivenBack(consumer, held);
            }
        }
        returnUnseen(consumer, held);
        if (endsRecall) {
            consumer.onUnseenReturned();
        }
    }

    /**
     * Returns seen messages and raises their delivery counts. Former deliveries were counted when they were revoked.
     */
    public void returnSeen(WorkQueue work, Consumer consumer) {
        returnAll(work, consumer, consumer.redelivery());
    }

    /** The application may have seen the messages of a consumer that lost its right, but none of them has failed. */
    public void returnRevoked(WorkQueue work, Consumer consumer) {
        returnAll(work, consumer, consumer.redelivery().withoutDelay().withoutLimit());
    }

    private void returnAll(WorkQueue work, Consumer consumer, RedeliveryPolicy policy) {
        RangeSlices.of(
                work,
                consumer.heldSnapshot().iterator(),
                RangeSlices.EVERY,
                slice -> returnCounted(consumer, slice, policy));
    }

    private void returnCounted(Consumer consumer, List<LaneRange> held, RedeliveryPolicy policy) {
        SubscriptionDelivery delivery = consumer.delivery();
        if (delivery == null || held.isEmpty() || delivery.subscription().isDeleted()) {
            return;
        }
        delivery.recallGroups(consumer, held);
        RangeBuilder former = new RangeBuilder();
        RangeBuilder latest = new RangeBuilder();
        for (LaneRange range : held) {
            for (long s = range.firstSequence(); s <= range.lastSequence(); s++) {
                (consumer.hasFormer(range.lane(), s) ? former : latest).add(range.lane(), s);
            }
        }
        List<LaneRange> counting = latest.build();
        redelivery.release(
                delivery.subscription(),
                policy,
                counting,
                consumer.sessionName(),
                consumer.sessionName()::isFollowedBy);
        counting.forEach(range -> handOver(delivery, range, MessageHolder.Nobody.RETURNING));
        returnUnseen(consumer, former.build());
        delivery.onceReleased(former.build(), consumer.sessionName(), consumer.sessionName()::isFollowedBy)
                .run();
    }

    /**
     * Returns the messages of a consumer whose client is gone. Each may have been seen, so each counts. Each may also be unseen,
     * so none is delayed or overtaken, and only a prime suspect can become a dead letter.
     */
    public void returnAbandoned(WorkQueue work, Consumer consumer) {
        returnAll(work, consumer, slice -> returnAbandoned(consumer, slice));
    }

    /** The same for a gateway whose node has failed. Its client has not, so the messages are flagged but not counted. */
    public void returnPresumed(WorkQueue work, Consumer consumer) {
        returnAll(work, consumer, slice -> {
            SubscriptionDelivery delivery = Objects.requireNonNull(consumer.delivery());
            slice.forEach(delivery.subscription()::flagUpTo);
            returnUnseen(consumer, slice);
        });
    }

    private void returnAll(WorkQueue work, Consumer consumer, java.util.function.Consumer<List<LaneRange>> action) {
        SubscriptionDelivery delivery = consumer.delivery();
        List<LaneRange> held = consumer.heldRanges();
        if (delivery == null || held.isEmpty() || delivery.subscription().isDeleted()) {
            return;
        }
        delivery.onAbandoned(held);
        RangeSlices.of(work, held.iterator(), RangeSlices.EVERY, action);
        // The inner wait covers the record that drops the client, which is appended after this step.
        work.then(() -> journal.whenApplied(() -> journal.whenApplied(delivery::onAbandonedReturned)));
    }

    private void returnAbandoned(Consumer consumer, List<LaneRange> held) {
        RangeBuilder suspect = new RangeBuilder();
        RangeBuilder others = new RangeBuilder();
        for (LaneRange range : held) {
            for (long s = range.firstSequence(); s <= range.lastSequence(); s++) {
                (consumer.isPrimeSuspect(range.lane(), s) ? suspect : others).add(range.lane(), s);
            }
        }
        RedeliveryPolicy policy = consumer.redelivery().withoutDelay();
        returnCounted(consumer, suspect.build(), policy);
        returnCounted(consumer, others.build(), policy.withoutLimit());
    }

    /** Returns unseen messages without raising their delivery counts. */
    private void returnUnseen(Consumer consumer, List<LaneRange> held) {
        SubscriptionDelivery delivery = consumer.delivery();
        if (delivery == null || delivery.subscription().isDeleted()) {
            return;
        }
        delivery.onReleasing(held, consumer);
        for (LaneRange range : held) {
            handOver(delivery, range, MessageHolder.Nobody.RETURNING);
            for (long s = range.firstSequence(); s <= range.lastSequence(); s++) {
                state.transientChanges().giveBack(delivery.subscription(), range.lane(), s);
            }
        }
        delivery.forgetIfIdle(consumer);
    }

    /** Closes a consumer. Messages that it does not keep may still be in transit, and the client discards them. */
    public void onClose(WorkQueue work, Consumer consumer, List<LaneRange> kept) {
        work.then(() -> {
            if (consumer.heldCount() > 0) {
                LaneRangeSet unseen = consumer.heldSnapshot();
                RangeSlices.forEachChunk(work, kept, unseen::removeAll);
                work.then(() -> RangeSlices.of(
                        work, unseen.iterator(), RangeSlices.EVERY, slice -> returnUnseen(consumer, slice)));
            }
            work.then(() -> close(consumer));
            work.pauseDispatch(consumer.delivery());
        });
        work.pauseDispatch(consumer.delivery());
    }

    private void close(Consumer consumer) {
        SubscriptionDelivery delivery = consumer.delivery();
        if (delivery != null) {
            delivery.close(consumer);
            endIfUnused(delivery);
        }
        Browser browser = consumer.browser();
        if (browser != null) {
            browser.close();
        } else if (delivery == null) {
            consumer.cancelOpening();
        }
    }

    /** A non-durable subscription ends with its last consumer; what that one holds stays acknowledgeable until then. */
    void endIfUnused(SubscriptionDelivery delivery) {
        Subscription subscription = delivery.subscription();
        if (subscription.isDurable()
                || subscription.isDeleted()
                || delivery.consumers().hasOpen()) {
            return;
        }
        if (delivery.consumers().hasHolder()) {
            state.transientChanges().freeName(subscription);
        } else {
            state.transientChanges().unsubscribe(subscription);
        }
    }

    // Claiming

    /** Claims the messages that a reopened consumer's session holds from the previous link. */
    void claim(AttachedClient client, Consumer consumer, OpenConsumer command) {
        SubscriptionDelivery delivery = consumer.delivery();
        if (delivery == null) {
            return;
        }
        ConsumerOptions options = new ConsumerOptions(command.redelivery());
        delivery.onClaiming(consumer, command.held(), !options.hasNoCreditYet() && clients.isAwaited(client));
        boolean[] accepted = {!command.held().isEmpty()};
        RangeSlices.ofRequest(client.work, command.held(), pendingOf(delivery), claims -> {
            LaneRanges.forEachPending(delivery.subscription(), claims, (progress, lane, s) -> {
                if (progress.isTaken(s) || delivery.hasRoomForClaim(consumer)) {
                    claim(client, delivery, progress, consumer, new LaneRange(lane, s, s));
                } else {
                    consumer.addFormer(lane, s); // as if it came too late
                    accepted[0] = false;
                }
            });
            delivery.onPartClaimed(consumer, claims);
        });
        client.work.then(() -> {
            if (accepted[0] && client.refusedClaims > 0) {
                client.refusedClaims--;
            }
            delivery.onSeenBefore(consumer, options.seenClaims());
            delivery.onClaimed(consumer, List.of());
        });
    }

    /**
     * Claims a message that is available or that the same consumer held on the previous link. If another consumer of
     * the client held it, this one had released it. A rejected claim becomes a former delivery.
     */
    private void claim(
            AttachedClient client,
            SubscriptionDelivery delivery,
            LaneProgress progress,
            Consumer consumer,
            LaneRange one) {
        long sequence = one.firstSequence();
        if (isWithheldFrom(client, delivery.subscription(), one.lane(), sequence)) {
            consumer.addFormer(one.lane(), sequence); // the client was dropped and is too late
            return;
        }
        if (!progress.isTaken(sequence)) {
            progress.take(sequence);
            delivery.hold(consumer, one.lane(), sequence);
            return;
        }
        Consumer holder = delivery.holder(one.lane(), sequence);
        if (holder != null && holder.id() == consumer.id() && client.stale.get(holder.id()) == holder) {
            delivery.hold(consumer, one.lane(), sequence);
        } else if (delivery.owner(one.lane(), sequence) instanceof UndecidedSession
                && transactions.isReturningUnclaimed(client, delivery.subscription(), one.lane(), sequence)) {
            delivery.hold(consumer, one.lane(), sequence);
        } else if (holder != consumer
                && (holder != null
                        || !transactions.claim(client, consumer, delivery.subscription(), one.lane(), sequence))) {
            consumer.addFormer(one.lane(), sequence);
        }
    }

    public void onFetchChunk(AttachedClient client, FetchChunk command) {
        Consumer consumer = client.consumers.get(command.consumerId());
        if (consumer == null) {
            client.link.failed(
                    command.requestId(),
                    ErrorCode.DELIVERY_UNKNOWN,
                    "consumer " + command.consumerId() + " is not open, and holds no large message");
            return;
        }
        BodyChunkReader reader = client.chunkReader;
        if (reader == null || reader.link() != client.link) {
            reader = new BodyChunkReader(dispatcher, client.link);
            client.chunkReader = reader;
        }
        reader.fetch(command, consumer);
    }

    void browse(Subscription subscription, Consumer consumer, BrowseOrder order) {
        dispatcher.browse(subscription, consumer, order);
    }

    void browse(Destination destination, Consumer consumer, BrowseOrder order) {
        dispatcher.browse(destination, consumer, order);
    }

    SubscriptionDelivery of(Subscription subscription) {
        return dispatcher.of(subscription);
    }
}

package io.corduroy.broker.admin;

import io.corduroy.broker.attachment.RequestRefused;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.record.DelayedChange;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.RecordType;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.message.DelayedScan;
import io.corduroy.broker.state.selector.SelectorProgress;
import io.corduroy.broker.state.selector.SelectorProgress.Verdict;
import io.corduroy.broker.state.selector.SelectorView;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.selector.Selector;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Deletes, moves or delivers the delayed messages of a queue or subscription. It selects one slice, and waits until that is applied. */
final class DelayedRemoval implements IncrementalTasks.SteppedTask, Dispatcher.ReadWaiter {

    private final PartitionState state;
    private final Journal journal;
    private final DestinationParts parts;
    private final IncrementalTasks chores;
    private final AdminCall call;
    private final Order order;
    private final Subscription subscription;
    private final Destination queue;
    private final BooleanSupplier hold;
    private final @Nullable Selector selector;
    private final @Nullable ChosenMessages chosen;
    private final long limit;
    private final SelectorProgress evaluation = new SelectorProgress();
    private final List<DelayedChange.Entry> slice = new ArrayList<>();
    private DelayedScan scan;
    private DelayedScan sliceStart;
    private long changed;
    private @Nullable MoveRoom room;

    /** What to do, and who gets the number of changed messages. */
    record Order(
            Subscription from,
            DelayedScan.Ends ends,
            DelayedChange.Action action,
            Optional<DestinationName> target,
            MessageRemoval.Outcome outcome) {}

    DelayedRemoval(
            PartitionState state,
            Journal journal,
            DestinationParts parts,
            IncrementalTasks chores,
            AdminCall call,
            Order order)
            throws RequestRefused {
        this.state = state;
        this.journal = journal;
        this.parts = parts;
        this.chores = chores;
        this.call = call;
        this.order = order;
        this.subscription = order.from;
        this.queue = subscription.destination();
        this.hold = parts.dispatcher().replayWaits.holdOf(subscription);
        this.selector = call.selector();
        this.chosen = ChosenMessages.of(call, queue, true);
        this.limit = call.request().limit();
        this.scan = state.delayed().scan(subscription, order.ends);
        this.sliceStart = scan.copy();
    }

    /** Takes only the messages that fit into the target of a move. */
    DelayedRemoval within(MoveRoom given) {
        room = given;
        return this;
    }

    @Override
    public boolean step() {
        if (parts.dispatcher().replayWaits.defer(hold, this::onReadEnded) || (room != null && room.defers(this))) {
            return false;
        }
        long size = Math.min(
                limit - changed,
                Math.min(
                        state.tuning().get(Threshold.DELAYED_PER_RECORD),
                        DelayedChange.maxEntries(journal.maxRecordBytes())));
        for (int looked = 0;
                slice.size() < size && changed + slice.size() + (room == null ? 0 : room.skipped()) < limit;
                looked++) {
            DelayedScan.Found found = scan.peek();
            if (scan.hasEnded()) {
                break;
            }
            if (found == null || looked == state.tuning().get(Threshold.ITEMS_PER_STEP) || chores.budget.isSpent()) {
                return true;
            }
            if (!look(found)) {
                return false;
            }
        }
        if (slice.isEmpty()) {
            order.outcome.onRemoved(changed);
        } else if (order.target.isPresent()) {
            // A purge that outlives its leader knows later messages by their position, which only an outbox renews.
            DestinationName wanted = order.target.get();
            parts.outboxes()
                    .moveBy(
                            state.operations().purges(wanted) ? parts.outboxes().open(wanted) : wanted,
                            to -> append(Optional.of(to)));
        } else {
            append(Optional.empty());
        }
        return false;
    }

    /** Adds a message to the slice if it matches; false if its bytes have to be read first. */
    private boolean look(DelayedScan.Found found) {
        if (chosen != null && chosen.next(found.lane(), found.number()) != found.number()) {
            scan.pass(found);
            return true;
        }
        Verdict verdict = Verdict.MATCH;
        long bytes = 0;
        boolean mayBeLater = !found.entry().isRedelivery() && order.ends.position() != Long.MAX_VALUE;
        if (selector != null || chosen != null || mayBeLater || (room != null && room.needsLength())) {
            RecordBatch batch = parts.port().cached(found.lane(), found.position());
            if (batch == null) {
                parts.dispatcher().awaitRead(this, found.lane(), found.position(), false);
                return false;
            }
            MessageRecord message = new MessageRecord();
            message.read(batch.record(found.recordIndex()), batch.baseTimestampMs());
            if (mayBeLater && isLater(found, batch, message)) {
                scan.pass(found);
                return true;
            }
            bytes = parts.port().largeMessages(found.lane()).lengthOf(batch, found.position(), found.recordIndex());
            Origin origin = state.delayed().originOf(queue, found, message);
            bytes = room == null ? bytes : room.atTarget(bytes, queue.name(), origin);
            SelectorView view = new SelectorView().of(message, state.logId()).movedFrom(origin);
            if (chosen != null && !chosen.includes(found.lane(), found.number(), view)) {
                verdict = Verdict.NO_MATCH;
            } else if (selector != null) {
                verdict = evaluation.test(selector, found.lane(), found.number(), view, chores.budget);
            }
        }
        if (verdict != Verdict.UNDECIDED) {
            scan.pass(found);
        }
        if (verdict == Verdict.MATCH && call.request().flag(AdminArgument.DRY_RUN)) {
            changed++;
        } else if (verdict == Verdict.MATCH && (room == null || room.admits(bytes))) {
            slice.add(found.entry());
        }
        return true;
    }

    /** Whether a message may have reached the queue after an earlier leader began this purge. */
    private boolean isLater(DelayedScan.Found found, RecordBatch batch, MessageRecord message) {
        return message.transaction() >= order.ends.firstUndecided()
                || (found.position() >= order.ends.position()
                        && !wasRelocatedFromBelowEnd(batch.record(found.recordIndex())));
    }

    private boolean wasRelocatedFromBelowEnd(ByteBuffer record) {
        if (record.get(record.position()) != RecordType.RELOCATED) {
            return false;
        }
        RelocatedRecord head = new RelocatedRecord();
        head.readHead(record);
        return head.holder() == RelocatedRecord.SCHEDULED && head.item() < order.ends.position();
    }

    private void append(Optional<DestinationName> target) {
        long expected = changed + slice.size();
        DelayedChange durable = changeOf(true, target);
        DelayedChange transients = changeOf(false, target);
        slice.clear();
        if (!durable.entries().isEmpty()) {
            state.delayed().awaitCount(count -> changed += count);
            journal.append(durable.encode());
        }
        if (room != null) {
            room.onAppended();
        }
        journal.whenApplied(() -> {
            changed += state.delayed().applyTransient(transients);
            if (changed < expected) {
                if (target.isPresent() && state.destination(target.get()) == null) {
                    call.fail(
                            ErrorCode.INTERNAL, target.get() + " was deleted after " + changed + " messages had moved");
                    return;
                }
                scan = sliceStart; // a relocated message is still there, with another address
            }
            sliceStart = scan.copy();
            chores.add(this);
        });
    }

    private DelayedChange changeOf(boolean durable, Optional<DestinationName> target) {
        return new DelayedChange(
                queue.id(),
                order.action,
                target,
                slice.stream()
                        .filter(each -> subscription.isDurable(each.lane()) == durable)
                        .toList(),
                queue.isQueue() ? 0 : subscription.id());
    }

    @Override
    public void onReadEnded() {
        chores.add(this);
    }
}

package io.corduroy.broker.replay;

import io.corduroy.broker.delivery.ConsumerList;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.ReplayKind;
import io.corduroy.broker.record.ReplayRecords;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.message.Replay;
import io.corduroy.broker.stream.StreamSelectors;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.admin.ReplayPoint;
import io.corduroy.protocol.destination.PartitionSet;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.frame.Row;
import io.corduroy.protocol.routing.VirtualQueue;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.selector.Selector;
import io.corduroy.selector.SelectorException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One rewind or fork of a queue or stream partition: validates the request, finds the start, then counts or runs. */
final class ReplayRequest {
    private final LogWork work;
    private final PartitionState state;
    private final ReplayRunner runner;
    private final AdminRequest request;
    private final Subscription subscription;
    private final Destination source;
    private final ReplayResponse response;
    private final Optional<String> point;
    private final ReplayKind kind;
    private final String selectorText;
    private final StartSearch start;
    private @Nullable Selector selector;

    ReplayRequest(
            LogWork work,
            ReplayRunner runner,
            AdminRequest request,
            Subscription subscription,
            ReplayResponse response) {
        this.work = work;
        this.state = work.state;
        this.runner = runner;
        this.request = request;
        this.subscription = subscription;
        this.source = subscription.destination();
        this.response = response;
        boolean forks = request.verb() == AdminVerb.QUEUE_FORK;
        point = request.text(forks ? AdminArgument.FORK_FROM : AdminArgument.REWIND_TO);
        kind = !forks ? ReplayKind.REWIND : point.isPresent() ? ReplayKind.FORK_RETAINED : ReplayKind.FORK_PENDING;
        selectorText = request.text(AdminArgument.SELECTOR).orElse("");
        start = new StartSearch(work, source, this::fail);
    }

    void run() {
        state.replays().pin(source);
        try {
            selector = selectorText.isEmpty() ? null : Selector.parse(selectorText);
        } catch (SelectorException e) {
            fail(ErrorCode.INVALID_SELECTOR, String.valueOf(e.getMessage()));
            return;
        }
        if (StreamSelectors.usesPosition(selector, source)) {
            fail(ErrorCode.INVALID_SELECTOR, StreamSelectors.NO_POSITION);
            return;
        }
        // A record that discards retained messages may be appended but not yet applied.
        afterApplied(() -> defect().ifPresentOrElse(
                        text -> fail(ErrorCode.INVALID_ARGUMENT, text),
                        () -> start.find(point.orElse("earliest"), this::onFound)));
    }

    private void afterApplied(Runnable step) {
        work.journal.whenApplied(() -> work.later(step));
    }

    private Optional<String> defect() {
        if (kind == ReplayKind.REWIND && point.isEmpty()) {
            return Optional.of("a rewind needs the argument \"to\": " + ReplayPoint.FORMS);
        }
        if (source.name().isOutbox() || source.name().kind().isTemporary()) {
            return Optional.of(source.name() + " is temporary or internal and cannot be replayed");
        }
        if (point.isPresent() && !source.settings().retains()) {
            return Optional.of(source.name()
                    + " does not retain consumed messages; set retention-time or retention-size to replay later ones");
        }
        if (subscription.spec().noLocal()) {
            return Optional.of("a noLocal subscription cannot be rewound: the log does not store a message's sender");
        }
        if (subscription.spec().clientId().equals(VirtualQueue.CLIENT_ID)) {
            return Optional.of("this subscription feeds a virtual-topic queue; rewind that queue instead");
        }
        if (subscription.binding().isPresent()) {
            return Optional.of("this subscription feeds a bound queue; rewind that queue instead");
        }
        if (4L * selectorText.length() > work.journal.maxRecordBytes()) {
            return Optional.of(
                    "the selector is too long: at most " + work.journal.maxRecordBytes() / 4 + " characters");
        }
        return Optional.empty();
    }

    private void onFound() {
        Optional<String> obstacle = obstacle();
        if (request.flag(AdminArgument.DRY_RUN) && !request.flag(AdminArgument.CHECK)) {
            long[] ends = new long[start.from.length];
            for (int lane = 0; lane < ends.length; lane++) {
                Lane present = start.from[lane] < 0 ? null : source.laneIfPresent(lane);
                ends[lane] = present == null ? -1 : present.nextSequence();
                if (present != null && !kind.isFork()) {
                    start.from[lane] = Math.max(start.from[lane], present.retainedFrom());
                }
            }
            count(new ReplayedMessages(work, subscription, kind, selector), 0, ends, 0);
        } else if (obstacle.isPresent() && !request.flag(AdminArgument.DRY_RUN)) {
            fail(ErrorCode.IN_USE, obstacle.get());
        } else if (request.flag(AdminArgument.CHECK)) {
            succeed(0, 0);
        } else {
            setStarting(true);
            afterApplied(this::append);
        }
    }

    private void count(ReplayedMessages selection, int lane, long[] ends, long count) {
        if (lane == ends.length) {
            succeed(count, selection.expiredCount());
        } else if (start.from[lane] >= ends[lane]) {
            count(selection, lane + 1, ends, count);
        } else {
            selection.choose(lane, start.from[lane], ends[lane], portion -> {
                start.from[lane] = portion.next();
                count(
                        selection,
                        lane,
                        ends,
                        count
                                + portion.ranges().stream()
                                        .mapToLong(LaneRange::count)
                                        .sum());
            });
        }
    }

    /** A consumer or transaction could repeat an acknowledgment, which would remove the replayed message. */
    private Optional<String> obstacle() {
        if (runner.starting.contains(subscription) || state.replays().running().get(subscription.id()) != null) {
            return Optional.of(subject() + " is being rewound or forked; retry when that has finished");
        }
        if (kind.isFork()) {
            return Optional.empty();
        }
        ConsumerList consumers = work.dispatcher.of(subscription).consumers();
        if (consumers.hasOpen() || consumers.hasHolder()) {
            return Optional.of(
                    subject()
                            + " has consumers, or sessions that hold its messages; close them before a rewind (see \"corduroy consumer list\")");
        }
        if (work.dispatcher.isWithholding(subscription)) {
            return Optional.of(
                    subject() + " is waiting for its consumers to reconnect; retry after delivery.grace-period");
        }
        return undecidedAcknowledgments();
    }

    private Optional<String> undecidedAcknowledgments() {
        Set<Integer> acknowledging = new HashSet<>();
        state.transactions().forEach(open -> open.forEachAcknowledged((id, range) -> acknowledging.add(id)));
        return !kind.isFork() && acknowledging.contains(subscription.id())
                ? Optional.of(
                        subject() + " has acknowledgments in undecided transactions; see \"corduroy transaction list\"")
                : Optional.empty();
    }

    private String subject() {
        return source.isQueue()
                ? source.name().withQueuePartition(0).toString()
                : "subscription \"" + subscription.spec().name() + '"';
    }

    /** Until the replay is in the state, no message is dispatched and no other replay starts. */
    private void setStarting(boolean starting) {
        if (starting) {
            runner.starting.add(subscription);
        } else {
            runner.starting.remove(subscription);
        }
        for (int lane = 0; lane < start.from.length; lane++) {
            LaneProgress progress = subscription.lane(lane);
            if (progress != null) {
                progress.suspend(starting);
                work.dispatcher.of(subscription).onAvailable(lane);
            }
        }
    }

    private void append() {
        Destination target = kind.isFork() ? forkTarget() : source;
        Optional<String> undecided = undecidedAcknowledgments();
        if (target == null || undecided.isPresent()) {
            setStarting(false);
            fail(
                    target == null ? ErrorCode.DESTINATION_CONFLICT : ErrorCode.IN_USE,
                    undecided.orElse("the target of a fork must be another queue on the same partitions"));
            return;
        }
        if (kind.isFork() && state.replays().isFork(target)) { // a repeated step of an operation
            setStarting(false);
            finish(target, 0, 0);
            return;
        }
        work.journal.append(ReplayRecords.started(
                subscription.id(), kind, kind.isFork() ? target.id() : 0, selectorText, start.from));
        work.journal.whenApplied(() -> {
            setStarting(false);
            Replay replay = state.replays().running().get(subscription.id());
            if (replay == null) {
                finish(target, 0, 0);
            } else {
                runner.whenEnded(replay, selection -> finish(target, replay.count(), selection.expiredCount()));
            }
        });
    }

    /** The target's queue partition on this log partition that corresponds to the source. */
    private @Nullable Destination forkTarget() {
        DestinationName name =
                new DestinationName(DestinationName.Kind.QUEUE, request.required(AdminArgument.FORK_NAME));
        if (name.isOutbox() || name.name().equals(source.name().name())) {
            return null;
        }
        // Without a recorded layout, all queue partitions have number 0, and a log partition holds one of them.
        for (int queuePartition = source.name().queuePartition();
                queuePartition < PartitionSet.MOST;
                queuePartition++) {
            Destination found = state.destination(name.withQueuePartition(queuePartition));
            if (found != null) {
                List<Integer> layout = QueueLayout.partitionsIn(
                        QueueLayout.textIn(found.settings().toMap()));
                if (layout.isEmpty()
                        || (queuePartition < layout.size() && layout.get(queuePartition) == work.port.partition())) {
                    return found;
                }
            }
        }
        return null;
    }

    private void finish(Destination target, long count, long expired) {
        if (subscription.isDeleted() || target.isDeleted()) {
            fail(
                    ErrorCode.DESTINATION_CONFLICT,
                    (target.isDeleted() ? target.name() : subject()) + " was deleted after " + count
                            + " messages were replayed");
        } else {
            succeed(count, expired);
        }
    }

    private void succeed(long count, long expired) {
        state.replays().unpin(source);
        Map<String, Long> skipped = new LinkedHashMap<>(Map.of("expired", expired));
        List<String> notes = new ArrayList<>();
        if (kind.isFork()) {
            skipped.put(
                    "NON_PERSISTENT",
                    IntStream.range(LaneRange.FIRST_TRANSIENT, LaneRange.LANES)
                            .mapToObj(subscription::lane)
                            .filter(Objects::nonNull)
                            .mapToLong(LaneProgress::pendingCount)
                            .sum());
            if (selector != null) {
                skipped.put("delayed", (long) source.scheduledCount());
            } else if (source.scheduledCount() > 0) {
                notes.add("delayed messages enter the fork when they are due");
            }
        }
        skipped.values().removeIf(number -> number == 0);
        skipped.keySet().forEach(which -> notes.add(which + " messages are skipped"));
        if (request.flag(AdminArgument.DRY_RUN)) {
            obstacle().ifPresent(notes::add);
        }
        long skippedCount = skipped.values().stream().mapToLong(Long::longValue).sum();
        Row row = new Row(request.verb())
                .set(AdminColumn.AFFECTED, count)
                .set(AdminColumn.SKIPPED, skippedCount)
                .set(AdminColumn.TIME, start.timeMs == 0 ? "" : ReplayPoint.textOf(start.timeMs))
                .set(AdminColumn.DETAIL, String.join("; ", notes));
        response.rows().accept(List.of(row));
    }

    private void fail(ErrorCode code, String text) {
        state.replays().unpin(source);
        response.failure().accept(code, text);
    }
}

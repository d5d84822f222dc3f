package io.corduroy.simulation.meaning;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.lane.ReplayCursor;
import io.corduroy.broker.record.DelayedChange;
import io.corduroy.broker.record.Feature;
import io.corduroy.broker.record.MoveReason;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.broker.record.ReplayKind;
import io.corduroy.broker.record.ReplayRecords;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.schedule.ScheduleCursor;
import io.corduroy.broker.state.RecordHolders;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.simulation.world.Chance;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Generates the records that settle, delay, discard, replay and relocate the messages of a destination. */
final class RandomSettlements {
    private final RandomRecords out;
    private final RandomSends sends;
    private final Chance chance;

    RandomSettlements(RandomRecords out, RandomSends sends) {
        this.out = out;
        this.sends = sends;
        chance = out.chance;
    }

    private Optional<Integer> anyLane(Destination destination) {
        return out.any(IntStream.range(0, LaneRange.FIRST_TRANSIENT)
                .filter(number -> destination.laneIfPresent(number) != null)
                .boxed()
                .toList());
    }

    /** Everything, a prefix, or scattered entries. */
    private List<LaneRange> rangesIn(Destination destination, int number) {
        long end = laneOf(destination, number).nextSequence();
        List<LaneRange> ranges = new ArrayList<>();
        if (end > 0 && chance.oneIn(2)) {
            ranges.add(new LaneRange(number, 0, chance.oneIn(2) ? end - 1 : chance.between(0, end - 1)));
            return ranges;
        }
        long step = 2 + end / chance.pick(List.of(4, 200));
        for (long first = chance.between(0, step); first < end; ) {
            long last = Math.min(end - 1, first + chance.between(0, step));
            ranges.add(new LaneRange(number, first, last));
            first = last + 1 + chance.between(1, step);
        }
        return ranges;
    }

    private static Lane laneOf(Destination destination, int number) {
        return Optional.ofNullable(destination.laneIfPresent(number)).orElseThrow();
    }

    /** One subscription, all, the older ones or the newer ones do the same with the same entries. */
    void settle(Destination destination) {
        List<Subscription> all = destination.subscriptions().stream()
                .filter(Subscription::isDurable)
                .toList();
        if (all.isEmpty()) {
            return;
        }
        int border =
                chance.oneIn(2) ? Math.max(0, all.size() - chance.between(1, 4)) : chance.between(0, all.size() - 1);
        List<Subscription> active = chance.pick(
                List.of(all, all.subList(0, border), all.subList(border, all.size()), all.subList(border, border + 1)));
        anyLane(destination).ifPresent(lane -> {
            List<LaneRange> ranges = rangesIn(destination, lane);
            int kind = chance.between(0, active.size() > 8 ? 5 : 9);
            active.forEach(each -> settle(kind, each, lane, ranges));
        });
    }

    private void settle(int kind, Subscription subscription, int lane, List<LaneRange> ranges) {
        int id = subscription.id();
        LaneProgress progress = Objects.requireNonNull(subscription.lane(lane));
        if (progress.takenCount() > 0 && kind >= 3) {
            return; // a transaction holds some of the messages, which a broker lets no one else release
        }
        long nowMs = out.twins.nowMs;
        switch (kind) {
            case 0, 1, 2 -> out.add(out.writer.acknowledged(id, 0, ranges));
            case 3, 6 ->
                out.add(out.writer.released(
                        id,
                        chance.oneIn(2) ? 0 : nowMs + chance.between(1, 5_000),
                        ranges,
                        out.allows(Feature.RELEASING_SESSIONS) ? chance.between(-1L, 2L) : 0));
            case 4 -> {
                out.add(out.writer.dispatchMark(id, lane, chance.between(0, 300)));
                out.add(out.writer.redeliveryDue(id, nowMs + chance.between(0, 3_000), ranges));
            }
            case 5 -> out.add(out.writer.removed(MoveReason.EXPIRED, id, ranges));
            case 7 -> {
                long transaction = sends.transactionOf(
                        out.any(out.state.clients(), any -> true).orElseThrow());
                List<LaneRange> pending = ranges.stream()
                        .filter(range -> LongStream.rangeClosed(range.firstSequence(), range.lastSequence())
                                .allMatch(progress::isPending))
                        .toList();
                out.add(out.writer.acknowledged(id, transaction, pending));
                out.add(out.writer.deliveryCounted(id, transaction, pending));
            }
            default ->
                out.any(out.state.destinations(), each -> each.isQueue() && each != subscription.destination())
                        .ifPresent(target -> out.add(out.writer.moved(
                                chance.pick(List.of(MoveReason.values())), id, target.name(), ranges)));
        }
    }

    /** Retention advances, or entries become gaps, as by compaction. */
    void discard(Destination destination) {
        if (!destination.settings().retains() || out.state.replays().isPinned(destination)) {
            return;
        }
        anyLane(destination).ifPresent(number -> {
            long end = laneOf(destination, number).nextSequence();
            if (chance.oneIn(3)) {
                out.add(out.writer.letGo(destination.id(), new int[] {number}, new long[] {chance.between(0, end)}));
            } else {
                out.add(out.writer.discarded(destination.id(), rangesIn(destination, number)));
            }
        });
    }

    /** Begins a rewind or a fork, and advances those that are running. */
    void replay(Destination destination) {
        Optional<Subscription> chosen = out.any(destination.subscriptions()).filter(Subscription::isDurable);
        Optional<Integer> lane = anyLane(destination);
        if (chosen.isEmpty() || lane.isEmpty() || !destination.settings().retains()) {
            return;
        }
        long[] from = new long[LaneRange.FIRST_TRANSIENT];
        Arrays.fill(from, -1);
        from[lane.get()] = chance.between(0, laneOf(destination, lane.get()).nextSequence() / 2);
        Optional<Destination> fork = out.any(
                out.state.destinations(),
                each -> destination.isQueue() && each.isQueue() && each.id() > destination.id());
        ReplayKind kind = fork.isPresent() && chance.oneIn(2) ? ReplayKind.FORK_RETAINED : ReplayKind.REWIND;
        out.add(ReplayRecords.started(
                chosen.get().id(), kind, fork.map(Destination::id).orElse(0), "", from));
        out.flush();
        out.state.replays().running().forEach(replay -> {
            int number = replay.nextLane();
            ReplayCursor cursor = replay.cursor(number);
            long next = chance.oneIn(2) ? cursor.end() : chance.between(cursor.next() + 1, cursor.end());
            List<LaneRange> passed = List.of(new LaneRange(number, chance.between(cursor.next(), next - 1), next - 1));
            out.add(ReplayRecords.advanced(replay.subscription().id(), replay.kind(), number, next, passed));
        });
    }

    /** An operator deletes, delivers or moves some delayed messages of a queue. */
    void changeDelayed(Destination queue) {
        List<DelayedChange.Entry> entries = new ArrayList<>();
        ScheduleCursor cursor = out.state.delayed().durableInOrder();
        for (DelayedMessage next = cursor.peek(); next != null && queue.isQueue(); next = cursor.peek()) {
            if (next.destination() == queue.id() && entries.size() < 100 && chance.oneIn(3)) {
                entries.add(new DelayedChange.Entry(next.lane(), next.dueMs(), next.address()));
            }
            cursor.pass();
        }
        DelayedChange.Action action = chance.pick(List.of(DelayedChange.Action.values()));
        if (!entries.isEmpty()) {
            Optional<Destination> target = action == DelayedChange.Action.MOVE ? out.anyQueue() : Optional.empty();
            out.add(new DelayedChange(queue.id(), action, target.map(Destination::name), entries, 0).encode());
        }
    }

    /** Gives some records of each kind of holder a new address. The state reads only the heads of the copies. */
    void relocate(Destination destination) {
        int oneIn = chance.pick(List.of(1, 3, 20));
        RecordHolders.Visitor copy = (holder, owner, part, item, position, index) -> {
            if (chance.oneIn(oneIn)) {
                out.add(out.writer.relocatedHead(holder, owner, part, item, 0));
            }
        };
        RecordHolders holders = out.state.holders();
        switch (chance.between(0, 4)) {
            case 0 -> holders.visitPendingSends(false, 0, Long.MAX_VALUE, copy);
            case 1 -> holders.visitChunks(false, 0, Long.MAX_VALUE, copy);
            case 2 -> relocateDelayed(copy);
            default ->
                anyLane(destination).ifPresent(number -> {
                    Lane lane = laneOf(destination, number);
                    for (long s = lane.nextLive(0); s >= 0; s = lane.nextLive(s + 1)) {
                        copy.visit(RelocatedRecord.ENTRY, destination.id(), number, s, 0, 0);
                    }
                });
        }
    }

    private void relocateDelayed(RecordHolders.Visitor copy) {
        ScheduleCursor cursor = out.state.delayed().durableInOrder();
        for (DelayedMessage next = cursor.peek(); next != null; next = cursor.peek()) {
            copy.visit(RelocatedRecord.SCHEDULED, next.destination(), next.lane(), next.address(), 0, 0);
            cursor.pass();
        }
    }
}

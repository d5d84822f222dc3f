package io.corduroy.simulation.application;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Delivery;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.stream.StreamStart;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.OffsetHistory;
import io.corduroy.simulation.history.Outcome;
import io.corduroy.simulation.history.TestMessage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads a stream by offset from random times, with rollbacks. When the faults have ended, it reads the whole stream. */
final class ReadingSession extends SimulatedSession {
    private static final int PREFETCH_BYTES = 16 << 10;

    private final ConsumerPlan plan;
    private final OffsetHistory history;
    private final Map<Integer, Long> expected = new HashMap<>();
    private final List<Delivery> uncommitted = new ArrayList<>();
    private final Map<Long, Integer> timesSeen = new HashMap<>();
    private @Nullable Inbox inbox;
    private long startMs;
    private boolean lastPass;

    ReadingSession(SimulatedClient client, SessionPlan session, ConsumerPlan plan) {
        super(client, session);
        this.plan = plan;
        this.history = client.ledger.offsets();
    }

    @Override
    void step() {
        Inbox current = inbox;
        if (current == null || current.state == Inbox.State.CLOSED) {
            await();
            client.engine.openDestination(
                    plan.destination(),
                    true,
                    Completion.of(
                            partition -> {
                                open();
                                proceed();
                            },
                            failure -> proceed()));
        } else if (!lastPass && (isCalm() || chance.oneIn(100))) {
            current.state = Inbox.State.CLOSED;
            client.engine.closeConsumer(current.consumerId, current.dropUnseen(), then(outcome -> {}));
        } else if (!current.isEmpty()) {
            receive(current);
            wake();
        } else if (plan.prefetch() == 0) {
            client.engine.pull(current.consumerId);
        } else if (!isCalm() && chance.oneIn(4)) {
            client.engine.drain(current.consumerId, then(outcome -> {}));
        }
    }

    private void open() {
        int consumerId = client.nextConsumerId();
        Inbox opening = new Inbox(
                this, consumerId, name() + "/" + consumerId, history.reading(plan.destination()), plan.prefetch());
        inbox = opening;
        client.register(opening);
        expected.clear();
        uncommitted.clear();
        timesSeen.clear();
        lastPass = isCalm();
        startMs = lastPass || chance.oneIn(3) ? 0 : client.world.nowMs() - chance.between(0, 2_000);
        if (lastPass) {
            history.readingToTheEnd(plan.destination());
        }
        client.engine.openConsumer(
                new ConsumerSpec(
                        consumerId,
                        id(),
                        plan.destination(),
                        new SubscriptionSpec(plan.kind(), "", "", false),
                        "",
                        plan.mode(),
                        plan.prefetch(),
                        PREFETCH_BYTES,
                        Map.of(
                                StreamStart.OPTION,
                                startMs == 0
                                        ? "earliest"
                                        : Instant.ofEpochMilli(startMs).toString())),
                then(outcome -> opening.state = outcome == Outcome.CONFIRMED ? Inbox.State.OPEN : Inbox.State.CLOSED));
    }

    private void receive(Inbox from) {
        Delivery delivery = from.removeFirst().delivery();
        TestMessage.Content content = TestMessage.read(delivery.message());
        OffsetHistory.Place place = new OffsetHistory.Place(
                plan.destination().withQueuePartition(delivery.streamPartition()), delivery.offset());
        history.read(
                from.subscription,
                new Ledger.Observation(
                        from.name, content.number(), delivery.deliveryCount(), content.intact(), false, 0));
        Long next = expected.put(delivery.streamPartition(), delivery.offset() + 1);
        if (next == null) {
            history.started(place, startMs);
        } else {
            history.advanced(place, next);
        }
        int times = timesSeen.merge(delivery.sequence(), 1, Integer::sum);
        if (times != delivery.deliveryCount()) {
            client.world.violated(
                    from.name + " saw " + place + " " + times + " times, but its count is " + delivery.deliveryCount());
        }
        client.engine.taken(from.consumerId, 1);
        uncommitted.add(delivery);
        if (chance.oneIn(5)) {
            endUnit(from.consumerId);
        }
    }

    private void endUnit(int consumerId) {
        List<LaneRange> ranges = uncommitted.stream().map(Delivery::range).toList();
        if (!isCalm() && chance.oneIn(4)) {
            client.ledger.totals().count("rollbacks of readers");
            uncommitted.forEach(each -> expected.merge(each.streamPartition(), each.offset(), Math::min));
            client.engine.release(consumerId, true, ranges, then(outcome -> {}));
        } else {
            client.engine.acknowledge(consumerId, false, ranges, then(outcome -> {}));
        }
        uncommitted.clear();
    }
}

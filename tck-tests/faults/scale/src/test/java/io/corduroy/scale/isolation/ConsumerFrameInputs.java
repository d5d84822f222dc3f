package io.corduroy.scale.isolation;

import static io.corduroy.scale.isolation.FrameInputs.input;
import static io.corduroy.scale.isolation.FramePeer.ID;
import static io.corduroy.scale.isolation.FramePeer.LANE;
import static io.corduroy.scale.isolation.FramePeer.consumer;
import static io.corduroy.scale.isolation.Target.size;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.LaneRange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** The frames of consumers, most of which carry a list of ranges. */
final class ConsumerFrameInputs {
    /** On a heap of 128 MiB. */
    private static final int MAX_RANGES = 262_144;

    private static final LaneRange EVERYTHING = new LaneRange(LANE, 0, Long.MAX_VALUE);

    /** At full size, about as many as one consumer can hold. */
    static final int HELD = size(20_000, 200_000);

    private ConsumerFrameInputs() {}

    static List<CostlyInput> all() {
        return List.of(
                input("Acknowledge Processing", "the most ranges", ConsumerFrameInputs::acknowledgments),
                input("Receipt", "a flood without acknowledgments", ConsumerFrameInputs::receipts),
                input("Release CloseConsumer", "the most ranges", ConsumerFrameInputs::releases)
                        .spoilingServer(),
                input("Release", "the most dead letters", ConsumerFrameInputs::deadLetters)
                        .spoilingServer(),
                input("Release OpenConsumer", "a scattered rollback beside competitors", ConsumerFrameInputs::rollbacks)
                        .spoilingServer(),
                input("Drain Suspend", "floods", ConsumerFrameInputs::drains),
                input("OpenConsumer", "claims of a whole backlog", ConsumerFrameInputs::claims)
                        .spoilingServer(),
                input("OpenConsumer OpenProducer CloseSession", "until the limit", ConsumerFrameInputs::endpoints)
                        .spoilingServer());
    }

    /** Makes consumer 1 hold {@link #HELD} messages of a new queue, from sequence 0 on, and returns the queue. */
    static int hold(FramePeer peer, String name) throws IOException {
        int queue = peer.queue(name);
        peer.send(queue, HELD, 0, FramePeer.message(0)).is("SendConfirmed");
        peer.call(consumer(1, queue, HELD, List.of()), ServerFrame.Done.class);
        awaitDeliveries(peer, HELD);
        return queue;
    }

    /** Every {@code step}th message from {@code first} on, in random order. */
    static List<LaneRange> scattered(int first, int step, int count) {
        List<LaneRange> ranges = new ArrayList<>();
        IntStream.range(0, count)
                .mapToLong(i -> first + (long) i * step)
                .forEach(s -> ranges.add(new LaneRange(LANE, s, s)));
        Collections.shuffle(ranges, new Random(1));
        return ranges;
    }

    static Frame acknowledge(long transaction, List<LaneRange> ranges) {
        return new ClientFrame.Acknowledge(1, ID, 1, 1, transaction, ranges, false);
    }

    private static String acknowledgments(Target target) throws Exception {
        try (FramePeer peer = new FramePeer(target)) {
            hold(peer, "acknowledged");
            List<LaneRange> even = scattered(0, 2, MAX_RANGES);
            peer.ask(new ClientFrame.Processing(1, 1, even), acknowledge(0, even))
                    .is("Done");
            peer.ask(acknowledge(0, scattered(1, 4, MAX_RANGES))).is("Done");
            peer.ask(acknowledge(0, Collections.nCopies(MAX_RANGES, EVERYTHING)))
                    .is("Done");
            return peer.ask(acknowledge(0, Collections.nCopies(1_300_000, new LaneRange(LANE, 0, 0))))
                    .is("PROTOCOL", FramePeer.CLOSED)
                    .toString();
        }
    }

    private static String receipts(Target target) throws Exception {
        try (FramePeer peer = new FramePeer(target)) {
            hold(peer, "receipts");
            List<LaneRange> order = scattered(0, 1, HELD);
            return peer.flood(
                            HELD + 1,
                            i -> i < HELD
                                    ? new ClientFrame.Receipt(
                                            1, 1, LANE, order.get(i).firstSequence())
                                    : acknowledge(0, List.of(EVERYTHING)))
                    .is("Done")
                    .toString();
        }
    }

    private static String deadLetters(Target target) throws Exception {
        try (FramePeer peer = new FramePeer(target)) {
            hold(peer, "poisoned");
            peer.ask(new ClientFrame.Release(1, ID, 1, 1, true, scattered(0, 2, MAX_RANGES), false, true))
                    .is("Done");
            return peer.ask(new ClientFrame.Release(
                            1, ID, 1, 1, true, Collections.nCopies(MAX_RANGES, EVERYTHING), false, true))
                    .is("Done")
                    .toString();
        }
    }

    private static String releases(Target target) throws Exception {
        try (FramePeer peer = new FramePeer(target)) {
            hold(peer, "released");
            peer.ask(new ClientFrame.Release(1, ID, 1, 1, false, scattered(0, 2, MAX_RANGES), true, false))
                    .is("Done");
            peer.ask(ClientFrame.Release.report(1, ID, 1, scattered(0, 2, MAX_RANGES)))
                    .is("Done");
            peer.ask(ClientFrame.Release.flag(1, ID, 1, scattered(1, 2, MAX_RANGES)))
                    .is("Done");
            peer.ask(new ClientFrame.CloseConsumer(1, ID, 1, scattered(1, 4, MAX_RANGES)))
                    .is("Done");
            return peer.ask(new ClientFrame.Release(
                            1, ID, 1, 1, true, Collections.nCopies(MAX_RANGES, EVERYTHING), false, false))
                    .is("Done")
                    .toString();
        }
    }

    /**
     * Each rolled-back message is a range of its own. Consumer 2 gets them late, returns them unseen and acknowledges a later one.
     * Consumer 1 must then skip each of them, and looks through all competitors for the one that has had it.
     */
    private static String rollbacks(Target target) throws Exception {
        int idle = size(100, 1_000);
        int count = HELD / 4;
        try (FramePeer peer = new FramePeer(target)) {
            int queue = peer.queue("rolled-back");
            peer.send(queue, 2 * count + 2, 0, FramePeer.message(0)).is("SendConfirmed");
            peer.call(consumer(1, queue, 2 * count, List.of()), ServerFrame.Done.class);
            awaitDeliveries(peer, 2 * count);
            peer.flood(idle, i -> consumer(i + 3, queue, 0, List.of())).is("Done");
            peer.call(consumer(2, queue, 1, List.of()), ServerFrame.Done.class);
            awaitDeliveries(peer, 1);

            List<LaneRange> even = scattered(0, 2, count);
            peer.ask(acknowledge(0, scattered(1, 2, count))).is("Done");
            peer.ask(new ClientFrame.Release(1, ID, 1, 1, true, even, false, false))
                    .is("Done");
            peer.ask(new ClientFrame.Release(1, ID, 1, 1, false, List.of(), false, false)) // ends a recall
                    .is("Done");
            peer.call(new ClientFrame.Credit(1, 2, count), ServerFrame.Deliver.class);
            awaitDeliveries(peer, count - 1);
            peer.ask(new ClientFrame.Release(1, ID, 2, 2, false, even, true, false))
                    .is("Done");
            peer.ask(new ClientFrame.Acknowledge(1, ID, 2, 2, 0, scattered(2 * count, 1, 1), false))
                    .is("Done");

            long first = peer.call(new ClientFrame.Credit(1, 1, count), ServerFrame.Deliver.class)
                    .sequence();
            assertThat(first).as("the first message that consumer 1 gets").isEqualTo(2L * count + 1);
            return peer.flood(1, 1, i -> new ClientFrame.Drain(1, ID, 1))
                    .is("Drained")
                    .toString();
        }
    }

    private static void awaitDeliveries(FramePeer peer, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            peer.next(ServerFrame.Deliver.class);
        }
    }

    private static String claims(Target target) throws Exception {
        int parts = size(2, 6);
        int part = size(140_000, 200_000);
        try (FramePeer peer = new FramePeer(target)) {
            int queue = peer.queue("claimed");
            peer.send(queue, parts * part, 0, FramePeer.message(0)).is("SendConfirmed");
            peer.ask(consumer(1, queue, 0, List.of(EVERYTHING))).is("RESOURCE_EXHAUSTED");
            peer.ask(consumer(1, queue, 0, List.of())).is("Done");
            peer.ask(acknowledge(0, List.of(EVERYTHING))).is("RESOURCE_EXHAUSTED");
            Tally tally = peer.flood(
                    parts,
                    i -> consumer(i + 2, queue, 0, List.of(new LaneRange(LANE, (long) i * part, (i + 1L) * part - 1))));
            peer.ask(new ClientFrame.Bye()).is(FramePeer.CLOSED);
            return tally.is("Done").toString();
        }
    }

    private static String drains(Target target) throws Exception {
        try (FramePeer peer = new FramePeer(target)) {
            peer.ask(consumer(1, peer.queue("drained"), 1, List.of())).is("Done");
            return peer.flood(
                            size(20_000, 1_000_000),
                            i -> i % 2 == 0 ? new ClientFrame.Drain(1, ID, 1) : new ClientFrame.Suspend(1, 1))
                    .is("Drained")
                    .toString();
        }
    }

    private static String endpoints(Target target) throws Exception {
        int count = size(6_000, 30_000);
        try (FramePeer peer = new FramePeer(target)) {
            int queue = peer.queue("endpoints");
            Tally opened = peer.flood(3 * count, i -> switch (i % 3) {
                case 0 -> consumer(i, queue, 1, List.of());
                case 1 -> new ClientFrame.OpenProducer(1, ID, i, 0);
                default -> new ClientFrame.Rollback(1, ID, i - 1, 1);
            });
            peer.flood(count / 10, i -> new ClientFrame.CloseSession(1, ID, i)).is("Done");
            peer.ask(new ClientFrame.Bye()).is(FramePeer.CLOSED);
            return opened.is("Done", "ProducerOpened", "RESOURCE_EXHAUSTED").toString();
        }
    }
}

package io.corduroy.scale.isolation;

import static io.corduroy.scale.isolation.ConsumerFrameInputs.HELD;
import static io.corduroy.scale.isolation.FrameInputs.input;
import static io.corduroy.scale.isolation.FramePeer.ID;
import static io.corduroy.scale.isolation.FramePeer.LANE;
import static io.corduroy.scale.isolation.Target.size;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The frames of local and XA transactions. */
final class TransactionFrameInputs {

    private static final ByteBuffer PLAIN = FramePeer.message(0);

    private TransactionFrameInputs() {}

    static List<CostlyInput> all() {
        return List.of(
                input("Commit", "the most sends", target -> largestCommit(target, any -> PLAIN)),
                input(
                        "Commit",
                        "the most duplicate IDs",
                        target -> largestCommit(target, TransactionFrameInputs::withDuplicateId)),
                input("Rollback", "the most acknowledgments, resumed", TransactionFrameInputs::largestRollback),
                input("Rollback", "the most ranges of a closed consumer", TransactionFrameInputs::orphanedRollback)
                        .spoilingServer(),
                input("Commit Acknowledge", "ever new sessions and branches", TransactionFrameInputs::newSessions),
                input("Prepare", "the most participants", TransactionFrameInputs::participants),
                input(
                        "PrepareBranch RecoverBranches DecideBranch ForgetBranch",
                        "floods",
                        TransactionFrameInputs::branches));
    }

    private static ByteBuffer withDuplicateId(int number) {
        return MessageEncoder.encode(new MessageFields().property("JMS_CORDUROY_DuplicateId", "id " + number));
    }

    private static String largestCommit(Target target, IntFunction<ByteBuffer> messages) throws Exception {
        int count = size(20_000, 120_000);
        try (FramePeer peer = new FramePeer(target)) {
            peer.send(peer.queue("committed"), count, 1, messages);
            return peer.ask(new ClientFrame.Commit(1, ID, 1, 1, count, 0))
                    .is("Done")
                    .toString();
        }
    }

    private static String largestRollback(Target target) throws Exception {
        try (FramePeer peer = new FramePeer(target)) {
            int queue = ConsumerFrameInputs.hold(peer, "rolled-back");
            peer.ask(ConsumerFrameInputs.acknowledge(1, ConsumerFrameInputs.scattered(0, 2, HELD / 2)))
                    .is("Done");
            peer.call(new ClientFrame.Attach(1, ID, peer.client, false), ServerFrame.Attached.class);
            peer.ask(
                            FramePeer.consumer(1, queue, 0, List.of(new LaneRange(LANE, 0, HELD - 1))),
                            new ClientFrame.Resumed(1, ID))
                    .is("Done");
            return peer.ask(new ClientFrame.Rollback(1, ID, 1, 1)).is("Done").toString();
        }
    }

    /** The partition itself returns what the transaction has acknowledged. */
    private static String orphanedRollback(Target target) throws Exception {
        try (FramePeer peer = new FramePeer(target)) {
            ConsumerFrameInputs.hold(peer, "orphaned");
            peer.ask(ConsumerFrameInputs.acknowledge(1, ConsumerFrameInputs.scattered(0, 2, HELD / 2)))
                    .is("Done");
            peer.ask(new ClientFrame.CloseConsumer(1, ID, 1, List.of())).is("Done");
            return peer.ask(new ClientFrame.Rollback(1, ID, 1, 1)).is("Done").toString();
        }
    }

    private static String newSessions(Target target) throws Exception {
        int count = size(10_000, 1_500_000);
        List<LaneRange> first = List.of(new LaneRange(LANE, 0, 0));
        try (FramePeer peer = new FramePeer(target)) {
            peer.ask(FramePeer.consumer(1, peer.queue("sessions"), 0, List.of()))
                    .is("Done");
            Tally branches = peer.flood(count / 2, i -> ConsumerFrameInputs.acknowledge(2L * (i + 1), first));
            peer.ask(new ClientFrame.CloseSession(1, ID, 1)).is("Done");
            try (FramePeer other = new FramePeer(target)) {
                Tally sessions = other.flood(count, i -> new ClientFrame.Commit(1, ID, i, 1, 0, 0));
                other.ask(new ClientFrame.Bye()).is(FramePeer.CLOSED);
                return branches.is("Done", "RESOURCE_EXHAUSTED") + " " + sessions.isAmong("Done", "RESOURCE_EXHAUSTED");
            }
        }
    }

    private static String participants(Target target) throws Exception {
        List<Integer> all = IntStream.rangeClosed(1, 256).boxed().toList();
        try (FramePeer peer = new FramePeer(target)) {
            peer.ask(new ClientFrame.Prepare(1, ID, 1, 1, 0, 0, 1, all), new ClientFrame.Rollback(1, ID, 1, 1))
                    .is("Done");
            return peer.ask(new ClientFrame.Prepare(1, ID, 1, 3, 0, 0, 1, Collections.nCopies(2_000_000, 200)))
                    .is("PROTOCOL", FramePeer.CLOSED)
                    .toString();
        }
    }

    private static String branches(Target target) throws Exception {
        int count = size(1_100, 12_000);
        try (FramePeer peer = new FramePeer(target)) {
            Tally prepared = peer.flood(
                    count,
                    i -> new ClientFrame.PrepareBranch(
                            1, ID, 1, 2L * (i + 1), 0, 0, false, branch(i), List.of(1), false));
            peer.flood(count / 10, i -> new ClientFrame.RecoverBranches(1, ID, 0))
                    .is("Branches");
            peer.flood(count, i -> new ClientFrame.DecideBranch(1, ID, branch(i), false))
                    .is("BranchDecided");
            peer.flood(count, i -> new ClientFrame.ForgetBranch(1, ID, branch(i)))
                    .isAmong("BranchDecided", "Done");
            return prepared.isAmong("Done", "RESOURCE_EXHAUSTED").toString();
        }
    }

    private static BranchId branch(int number) {
        byte[] half =
                ByteBuffer.allocate(BranchId.MAX_HALF_BYTES).putInt(number).array();
        return new BranchId(1, half, half);
    }
}

package io.corduroy.scale.isolation;

import static io.corduroy.scale.isolation.FrameInputs.input;
import static io.corduroy.scale.isolation.FramePeer.ID;
import static io.corduroy.scale.isolation.Target.size;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupRequest.Operation;
import io.corduroy.protocol.group.GroupWriter;
import io.corduroy.protocol.group.NamedBytes;
import io.corduroy.protocol.message.MessageBatch;
import io.corduroy.protocol.transaction.Caller;
import io.corduroy.protocol.transaction.TransactionCodec;
import io.corduroy.protocol.transaction.TransactionRequest;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The frames of streams and consumer groups. */
final class StreamFrameInputs {
    private static final int MAX_BATCH = 65_534;

    private StreamFrameInputs() {}

    static List<CostlyInput> all() {
        return List.of(
                input("Append", "batches with the most messages", StreamFrameInputs::appends),
                input("Read FindOffset", "floods", StreamFrameInputs::reads),
                input("GroupCall", "the longest lists, and a flood", StreamFrameInputs::groupCalls),
                input(
                        "TransactionCall",
                        "a flood of new epochs, and the listing",
                        StreamFrameInputs::transactionCalls));
    }

    static Frame append(int stream, int count) {
        ByteBuffer message = FramePeer.message(0);
        ByteBuffer batch = ByteBuffer.allocate(count * (MessageBatch.ENTRY_HEAD_BYTES + message.remaining()));
        IntStream.range(0, count).forEach(i -> MessageBatch.put(batch, i + 1, message));
        return new ClientFrame.Append(1, ID, stream, -1, 0, 0, batch.flip(), false, false);
    }

    private static String appends(Target target) throws Exception {
        try (FramePeer peer = new FramePeer(target)) {
            int stream = peer.stream("appends");
            Frame largest = append(stream, MAX_BATCH);
            peer.ask(append(stream, 4 * MAX_BATCH)).is("MESSAGE_TOO_LARGE");
            return peer.flood(size(1, 10), i -> largest).is("Appended").toString();
        }
    }

    private static String reads(Target target) throws Exception {
        int count = size(3_000, 150_000);
        String selector = "a IN (" + "'x',".repeat(size(25, 50)) + "'y')";
        try (FramePeer peer = new FramePeer(target)) {
            int stream = peer.stream("reads");
            peer.ask(append(stream, 1_000)).is("Appended");
            // Each replaces the one before it.
            Tally repeated = peer.flood(
                    count,
                    count - 1,
                    i -> new ClientFrame.Read(
                            1, ID, stream, 0, 1_000, 1 << 20, 60_000, selector, false, false, false, Optional.empty()));
            Tally waiting = peer.flood(
                    count,
                    i -> new ClientFrame.Read(
                            1, i + 2, stream, i + 1, 1_000, 1, 60_000, "", false, false, false, Optional.empty()));
            try (FramePeer other = new FramePeer(target)) {
                other.ask(append(stream, 1)).is("Appended");
                Tally found =
                        other.flood(count, count, i -> new ClientFrame.FindOffset(1, ID, stream, i % 1_000, false));
                return Tally.sum(List.of(repeated, waiting, found))
                        .isAmong("Fetched", "OffsetFound", "RESOURCE_EXHAUSTED")
                        .toString();
            }
        }
    }

    private static String groupCalls(Target target) throws Exception {
        List<GroupOffset> offsets = IntStream.range(0, 14_000)
                .mapToObj(i -> new GroupOffset("t", i, "id", 1, "", 0))
                .toList();
        List<NamedBytes> assignments = Collections.nCopies(500_000, new NamedBytes("", GroupMember.NO_BYTES));
        Frame describe = call(GroupRequest.of(Operation.DESCRIBE, "calls"));
        int count = size(20, 300);
        try (FramePeer peer = new FramePeer(target)) {
            peer.ask(call(GroupRequest.of(Operation.SYNC, "calls").withAssignments(assignments)))
                    .is("INVALID_ARGUMENT");
            // The commit makes the responses wait for the disk together.
            Frame commit = call(GroupRequest.of(Operation.COMMIT, "calls").withOffsets(offsets));
            Tally tally = peer.flood(count, i -> i == 0 ? commit : describe);
            peer.ask(call(GroupRequest.of(Operation.DELETE, "calls"))).is("GroupReply");
            return tally.is("GroupReply").toString();
        }
    }

    private static String transactionCalls(Target target) throws Exception {
        int count = size(300, 5_000);
        try (FramePeer peer = new FramePeer(target)) {
            long nowMs = System.currentTimeMillis();
            Tally created = peer.flood(
                    count,
                    i -> call(new TransactionRequest.Init(new Caller("calls" + i % 500, -1, -1, 1, nowMs), 60_000)));
            Tally listed = peer.flood(size(20, 300), i -> call(new TransactionRequest.ListIds("")));
            return Tally.sum(List.of(created, listed)).is("TransactionReply").toString();
        }
    }

    private static Frame call(GroupRequest request) {
        return new ClientFrame.GroupCall(1, ID, GroupWriter.encode(request));
    }

    private static Frame call(TransactionRequest request) {
        return new ClientFrame.TransactionCall(1, ID, TransactionCodec.encode(request));
    }
}

package io.corduroy.protocol.codec;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.Heartbeat;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.value.AppendStatus;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LogPoint;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One frame of each kind, with fields that differ from each other and from their neighbours. */
final class SampleFrames {

    private static final ClientInstanceId INSTANCE = new ClientInstanceId(0x0102030405060708L, 0xf1f2f3f4f5f6f7f8L);
    private static final List<LaneRange> RANGES = List.of(new LaneRange(4, 300, 302), new LaneRange(14, 0, 0));
    private static final SubscriptionSpec SUBSCRIPTION =
            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "id", "sub", true);
    private static final BranchId BRANCH =
            new BranchId(131_077, new byte[] {(byte) 0xaa, (byte) 0xbb}, new byte[] {1, 2, 3});
    private static final Map<String, String> SPREAD = Map.of("partitions", "4");
    static final MetadataImage IMAGE = new MetadataImage(
            5,
            List.of(
                    new MetadataImage.PartitionInfo(1, 7, "", 3, 0x1122334455667788L),
                    new MetadataImage.PartitionInfo(2, -1, "b:9750", 4, -2)));

    private SampleFrames() {}

    static List<Frame> all() {
        ByteBuffer text = MessageEncoder.encode(new MessageFields().text("hi"));
        ByteBuffer chunk = ByteBuffer.wrap(new byte[] {(byte) 0xca, (byte) 0xfe});
        Map<String, String> row = new LinkedHashMap<>();
        row.put("name", "orders");
        row.put("depth", "12");
        return List.of(
                Heartbeat.INSTANCE,
                new ClientFrame.Hello(1, 2, INSTANCE, "id", "user", "secret", 10_000, true, "test 1"),
                new ClientFrame.Bye(),
                new ClientFrame.Reauthenticate("a.b.c"),
                new ServerFrame.Reauthenticated(true),
                new ServerFrame.LoginProof("proof"),
                new ClientFrame.MirrorCall(200, ByteBuffer.wrap(new byte[] {1, 2})),
                new ServerFrame.MirrorReply(200, ByteBuffer.wrap(new byte[] {3, 4})),
                new ClientFrame.Attach(1, 200, 300, false),
                new ClientFrame.Resumed(1, 201),
                new ClientFrame.OpenDestination(
                        1, 202, new DestinationName(DestinationName.Kind.TOPIC, "prices"), true),
                new ClientFrame.OpenDestination(
                        2, 202, new DestinationName(DestinationName.Kind.QUEUE, "orders"), true, SPREAD, false),
                new ClientFrame.OpenProducer(1, 203, 9, 0),
                new ClientFrame.OpenProducer(1, 203, 9, 300),
                new ClientFrame.Attach(1, 200, 300, true),
                new ClientFrame.OpenDestination(
                        1, 202, new DestinationName(DestinationName.Kind.TOPIC, "prices"), true, Map.of(), true),
                new ClientFrame.Send(
                        1,
                        20,
                        21,
                        22,
                        23,
                        true,
                        false,
                        4,
                        1_700_000_000_000L,
                        60_000,
                        5,
                        "g",
                        2,
                        Origin.HERE,
                        text,
                        false),
                new ClientFrame.SendRun(List.of(
                        new ClientFrame.Send(
                                1, 20, 21, 22, 23, true, false, 4, 1_000, 60_000, 5, "g", 0, Origin.HERE, text, false),
                        new ClientFrame.Send(
                                1, 20, 22, 22, 23, true, false, 4, 999, 60_000, 5, "g", 0, Origin.HERE, chunk, false))),
                new ClientFrame.SendChunk(1, 20, 21, 3, true, chunk),
                new ClientFrame.OpenConsumer(
                        1,
                        204,
                        30,
                        9,
                        22,
                        SUBSCRIPTION,
                        "colour = 'brown'",
                        256,
                        ClientFrame.OpenConsumer.Mode.EXCLUSIVE,
                        RANGES,
                        Map.of()),
                new ClientFrame.OpenConsumer(
                        1,
                        204,
                        30,
                        9,
                        22,
                        SubscriptionSpec.OF_QUEUE,
                        "",
                        256,
                        ClientFrame.OpenConsumer.Mode.SHARED,
                        List.of(),
                        Map.of("max-deliveries", "3")),
                new ClientFrame.Credit(1, 30, 128),
                new ClientFrame.Suspend(1, 30),
                new ClientFrame.Receipt(1, 30, 4, 300),
                new ClientFrame.Processing(1, 30, List.of(new LaneRange(4, 300, 300))),
                new ClientFrame.AwaitRoom(1, 204, 300, 5_000),
                new ClientFrame.ExceedLimit(1, 205, 300),
                new ClientFrame.CheckRoom(1, 206, 300, new DestinationName(DestinationName.Kind.QUEUE, "jobs")),
                new ClientFrame.GatherTopics(
                        2, 204, new DestinationName(DestinationName.Kind.TOPIC, "corduroy.wildcard:a.*")),
                new ClientFrame.RoutesForgotten(2, 300),
                new ClientFrame.Drain(1, 205, 30),
                new ClientFrame.CloseConsumer(1, 206, 30, RANGES),
                new ClientFrame.CloseSession(1, 207, 9),
                new ClientFrame.Acknowledge(1, 208, 9, 30, 23, RANGES, false),
                new ClientFrame.Acknowledge(1, 208, 9, 30, 0, RANGES, true),
                new ClientFrame.Release(1, 209, 9, 30, true, RANGES),
                new ClientFrame.FetchChunk(1, 210, 30, 4, 300, 3),
                new ClientFrame.Commit(1, 211, 9, 23, 5, 6),
                new ClientFrame.Rollback(1, 212, 9, 23),
                new ClientFrame.Prepare(1, 213, 9, 23, 5, 6, 2, List.of(1, 2, 300)),
                new ClientFrame.PrepareBranch(1, 216, 9, 24, 5, 6, true, BRANCH, List.of(1, 300), false),
                new ClientFrame.DecideBranch(1, 217, BRANCH, true),
                new ClientFrame.RecoverBranches(1, 218, 300),
                new ClientFrame.ForgetBranch(1, 219, BRANCH),
                new ClientFrame.Unsubscribe(1, 214, SUBSCRIPTION, true, ""),
                new ClientFrame.Admin(1, 215, "queue.stat", Map.of("name", "orders")),
                new ServerFrame.Welcome(
                        8, 7, IMAGE, 2_097_152, 1L << 40, 1_048_576, 262_144, 15_000, "user", true, 9, 8_192, false),
                new ClientFrame.Append(1, 2, 3, 4, 5, -1, ByteBuffer.wrap(new byte[] {7}), false, false),
                new ClientFrame.GroupCall(1, 2, ByteBuffer.wrap(new byte[] {7})),
                new ClientFrame.TransactionCall(1, 2, ByteBuffer.wrap(new byte[] {7})),
                new ServerFrame.TransactionReply(1, 2, ByteBuffer.wrap(new byte[] {7})),
                new ServerFrame.Appended(1, 2, AppendStatus.DUPLICATE, 4, 3, -1),
                new ServerFrame.GroupReply(1, 2, ByteBuffer.wrap(new byte[] {7})),
                new ServerFrame.Clock(1_700_000_000_000L),
                new ServerFrame.Throttled(5_120),
                new ServerFrame.Refused(ErrorCode.AUTHENTICATION_FAILED, "no"),
                new ServerFrame.Image(IMAGE),
                new ServerFrame.Attached(1, 200, 3, true, 300),
                new ServerFrame.Done(1, 201),
                new ServerFrame.Failed(1, 204, ErrorCode.INVALID_SELECTOR, "at 3"),
                new ServerFrame.DestinationOpened(1, 202, 22, Map.of()),
                new ServerFrame.DestinationOpened(1, 202, 22, SPREAD),
                new ServerFrame.ProducerOpened(1, 203, 20, 19),
                new ServerFrame.SendConfirmed(1, 20, 21, 24),
                new ServerFrame.SendRejected(1, 20, 25, ErrorCode.RESOURCE_EXHAUSTED, "full"),
                new ServerFrame.NearLimit(1, 20, 26),
                new ServerFrame.LogReached(1, new LogPoint(3, 1_700_000_000_000L, 70_000)),
                new ServerFrame.ForgetRoutes(2, 300),
                new ServerFrame.ForgetDestinations(2, 300, List.of(7, 200)),
                new ServerFrame.ChunkConfirmed(1, 20, 21, 3),
                new ServerFrame.Deliver(
                        1,
                        30,
                        4,
                        300,
                        2,
                        20,
                        21,
                        1_700_000_000_000L,
                        1_700_000_060_000L,
                        1_700_000_000_005L,
                        0,
                        0,
                        new Origin("queue://a", "EXPIRED"),
                        text,
                        ServerFrame.Deliver.SAME_LANE,
                        false,
                        false),
                new ServerFrame.Drained(1, 205, 30),
                new ServerFrame.Chunk(1, 210, chunk),
                new ServerFrame.ConsumerClosed(1, 30, ErrorCode.DESTINATION_UNKNOWN, "deleted"),
                new ServerFrame.Recall(1, 30),
                new ClientFrame.Read(1, 2, 3, 4, 5, 6, 7, ""),
                new ClientFrame.FindOffset(1, 2, 3, -2, false),
                new ServerFrame.Fetched(
                        1,
                        2,
                        3,
                        6,
                        5,
                        1,
                        ByteBuffer.allocate(30)
                                .putInt(1)
                                .put((byte) 0x14)
                                .putLong(7)
                                .putLong(8)
                                .putLong(9)
                                .put((byte) 0)
                                .flip()),
                new ServerFrame.OffsetFound(1, 2, 3, 6, 5, 7),
                new ServerFrame.DestinationDeleted(1, 7, new DestinationName(DestinationName.Kind.TOPIC, "prices")),
                new ServerFrame.BranchDecided(1, 217, BranchState.ROLLED_BACK),
                new ServerFrame.Branches(
                        1,
                        218,
                        301,
                        List.of(
                                new ServerFrame.BranchEntry(BRANCH, BranchState.PREPARED),
                                new ServerFrame.BranchEntry(
                                        new BranchId(-7, new byte[] {1}, new byte[0]),
                                        BranchState.HEURISTICALLY_COMMITTED))),
                new ServerFrame.MoreRows(1, 215, List.of(row, Map.of("depth", ""))),
                new ServerFrame.Rows(1, 215, List.of(row, Map.of("depth", ""))));
    }
}

package io.corduroy.broker.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.TestFrames;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.routing.Binding;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.MessageIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Records are written as they always were; the file grows by new records, its lines never change. */
class RecordGoldenTest {
    private static final DestinationName ORDERS = new DestinationName(DestinationName.Kind.QUEUE, "orders");
    private static final DestinationName NEWS = new DestinationName(DestinationName.Kind.TOPIC, "news");

    private final RecordWriter write = new RecordWriter();
    private final Map<String, String> written = new LinkedHashMap<>();

    private void add(String name, ByteBuffer record) {
        byte[] bytes = new byte[record.remaining()];
        record.get(bytes);
        written.put(name, HexFormat.of().formatHex(bytes));
    }

    @Test
    void recordsAreWrittenAsTheGoldenFileSays() throws IOException {
        List<LaneRange> ranges = List.of(new LaneRange(4, 300, 302), new LaneRange(9, 0, 0));
        add("DESTINATION_CREATED plain", write.destinationCreated(ORDERS, 0, Map.of()));
        add("DESTINATION_CREATED with settings", write.destinationCreated(NEWS, 0, Map.of("max-deliveries", "3")));
        add(
                "DESTINATION_ALTERED",
                write.destinationAltered(7, Map.of("redelivery-delay", "5s", "expiry-queue", "old")));
        add(
                "DESTINATION_ALTERED with idle times",
                write.destinationAltered(
                        7, Map.of("delete-after-idle", "5s", "subscription-idle-time", "7d", "bound", "true")));
        add(
                "DESTINATION_ALTERED without non-persistent dead letters",
                write.destinationAltered(7, Map.of("dead-letter-non-persistent", "false")));
        add(
                "SUBSCRIPTION_CREATED of a binding",
                write.subscriptionCreated(
                        7,
                        new SubscriptionSpec(
                                SubscriptionSpec.Kind.SHARED_DURABLE,
                                Binding.CLIENT_ID,
                                new Binding("news", "orders").name(),
                                false),
                        "a=1"));
        add("DUE", write.due(1_700_000_000_000L, 512));
        add("MOVED", write.moved(MoveReason.DELIVERIES_USED_UP, 5, ORDERS, ranges));
        add("REMOVED", write.removed(MoveReason.EXPIRED, 5, ranges));
        add("RELEASED with a delay", write.released(5, 1_700_000_000_000L, ranges));
        add("REDELIVERY_DUE", write.redeliveryDue(5, 1_700_000_000_000L, ranges));
        add("TRANSACTION_PREPARED decided here", write.transactionPrepared(300, 0, List.of(2, 3)));
        add("TRANSACTION_PREPARED decided by another", write.transactionPrepared(300, 2, List.of()));
        add("TRANSACTIONS_FORGOTTEN", write.transactionsForgotten(List.of(300L, 5L)));
        add("TRANSACTION_DENIED", write.transactionDenied(new ClientInstanceId(1, -2), 4, 300));

        add("CHUNK head", write.chunkHead(7, 300, 129));
        add("CHUNKS_DROPPED", write.chunksDropped(7, 300));
        add("RELOCATED head of a piece", write.relocatedHead(RelocatedRecord.CHUNK, 7, 129, 300, 0));
        add("RETENTION_ADVANCED", write.letGo(7, new int[] {4, 9}, new long[] {300, 1}));
        BranchId branch = new BranchId(131_077, new byte[] {(byte) 0xaa, (byte) 0xbb}, new byte[] {1, 2, 3});
        add("BRANCH_PREPARED", write.branchPrepared(300, 1_700_000_000_000L, List.of(2, 3), branch));
        add("BRANCH_PREPARED in part", write.branchPartlyPrepared(300, 1_700_000_000_000L, List.of(2, 3), branch));
        add("BRANCH_DECIDED", write.branchDecided(BranchState.HEURISTICALLY_ROLLED_BACK, 0, branch));
        add("BRANCH_DECIDED in one phase", write.branchDecided(BranchState.COMMITTED, 300, branch));
        add("BRANCH_FORGOTTEN", write.branchForgotten(branch));
        add("DISCARDED", write.discarded(7, List.of(new LaneRange(4, 300, 301), new LaneRange(4, 305, 305))));
        add("MEASURED", write.measured(7, List.of(new RetainedLength(4, 300, 1_000))));
        Send send = TestFrames.send(
                1, 7, 300, 5, 0, true, false, 4, 1_700_000_000_005L, 60_000, 0, "g", 2, ByteBuffer.allocate(0));
        add("MESSAGE head", write.messageHead(send, 0, false, false, 1_700_000_000_000L));
        add("MESSAGE head with a duplicate id", write.messageHead(send, 300, true, true, 1_700_000_000_000L));

        add("LEVEL_RAISED", write.levelRaised(2));
        add("DESTINATION_REPLACED", write.destinationReplaced(7, ORDERS, Map.of("partitions", "3")));
        Origin origin = new Origin("queue://a", "EXPIRED", Optional.of(new MessageIdentity(-2, 3, 300)));
        Send forwarded =
                new Send(1, 7, 300, 5, 0, true, false, 4, 5, 0, 0, "", 0, origin, ByteBuffer.allocate(0), false);
        add("MESSAGE head forwarded", write.messageHead(forwarded, 0, false, false, 0));

        add("CONSUMER_REGISTERED", write.consumerRegistered(5, 300));
        add("DISPATCH_MARK_LOWERED", write.dispatchMarkLowered(5, 4, 300));
        add("REDELIVERY_MARK_LOWERED", write.redeliveryMarkLowered(5, 4, 300));
        add("EPOCH_ENDING", write.epochEnding());
        add("ACCESS_POLICY", write.accessPolicy(300, "on"));
        add("CLIENT_OWNER", write.clientOwner(new ClientInstanceId(1, 2), "u"));
        add("SUBSCRIPTION_OWNER", write.subscriptionOwner("c", "s", "u"));

        add("RESTORED", write.restored(1_700_000_000_000L));
        add("SPLIT", write.split(new SplitRecord(2, 3, 300)));
        add("MIRROR_POSITION", write.mirrorPosition(7, 300));
        add("FENCE_CHANGED", write.fenceChanged(1, 6));
        add("PROMOTED", write.promoted());
        Origin shared = Origin.copyOf(new MessageIdentity(-2, 3, 300));
        Send copy = new Send(1, 7, 300, 5, 0, true, false, 4, 5, 0, 0, "", 0, shared, ByteBuffer.allocate(0), false);
        add("MESSAGE head of a copy", write.messageHead(copy, 0, false, false, 0));
        add("RELEASED by a session", write.released(5, 0, ranges, -2));
        add("MOVABLE_TOPIC_CREATED", write.movableTopicCreated(NEWS, Map.of()));
        add("TOPIC_FIXED", write.topicFixed(300));
        add("TOPIC_GATHERED", write.topicGathered(300));
        add("CONSUMER_UNREGISTERED", write.consumerUnregistered(5, 300));
        add("DELIVERY_COUNTED", write.deliveryCounted(5, 300, ranges));
        add("SELECTOR_CHANGED", write.selectorChanged(300, "a = 1"));
        add(
                "DESTINATION_CREATED with origins",
                write.destinationCreated(
                        NEWS, 0, Map.of(SettingOrigins.KEY, SettingOrigins.ofCreation(List.of("overflow")))));
        Origin ofStream = new Origin("topic://a", "COMMAND" + MessageRecord.IN_STREAM_ORDER, origin.identity());
        Send inOrder =
                new Send(1, 7, 300, 5, 0, true, false, 9, 5, 0, 0, "", 0, ofStream, ByteBuffer.allocate(0), false);
        add("MESSAGE head in stream order", write.messageHead(inOrder, 0, false, false, 0));
        add("HEADER_COPIED", write.headerCopied(300, 5, ByteBuffer.wrap(new byte[] {1, 2, 3})));
        add("REDELIVERY_MARK_RAISED", write.redeliveryMarkRaised(5, 4, 300));

        assertThat(written).containsExactlyEntriesOf(golden());
    }

    @Test
    void aMessageInStreamOrderKeepsItsPriorityButIsNotRankedByIt() throws IOException {
        MessageRecord record = new MessageRecord();

        record.read(
                ByteBuffer.wrap(HexFormat.of().parseHex(golden().getOrDefault("MESSAGE head in stream order", ""))), 0);

        assertThat(record.priority()).isEqualTo(9);
        assertThat(record.rank()).isEqualTo(4);
        assertThat(record.origin())
                .isEqualTo(new Origin("topic://a", "COMMAND", Optional.of(new MessageIdentity(-2, 3, 300))));
    }

    private static Map<String, String> golden() throws IOException {
        Map<String, String> lines = new LinkedHashMap<>();
        try (InputStream in =
                Objects.requireNonNull(RecordGoldenTest.class.getResourceAsStream("records.txt"), "records.txt")) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().forEach(line -> {
                int colon = line.indexOf(": ");
                lines.put(line.substring(0, colon), line.substring(colon + 2));
            });
        }
        return lines;
    }
}

package io.corduroy.broker.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.broker.PartitionMessage;
import io.corduroy.broker.PartitionMessageCodec;
import io.corduroy.broker.group.TopicNotice;
import io.corduroy.broker.group.TopicRef;
import io.corduroy.protocol.group.ConsumerHeartbeat;
import io.corduroy.protocol.group.ConsumerMember;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupReader;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupState;
import io.corduroy.protocol.group.GroupView;
import io.corduroy.protocol.group.GroupWriter;
import io.corduroy.protocol.group.MemberAssignment;
import io.corduroy.protocol.group.MemberPartition;
import io.corduroy.protocol.group.MemberSubscription;
import io.corduroy.protocol.group.NamedBytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class GroupFormatsTest {
    private final ByteBuffer bytes = ByteBuffer.wrap(new byte[] {7});
    private final List<NamedBytes> named = List.of(new NamedBytes("p", bytes));
    private final GroupMember member = new GroupMember("m", "i", "c", "h", "u", 1, 2, named, bytes);
    private final List<GroupOffset> offsets = List.of(new GroupOffset("t", 1, "7", 300, "x", 5));
    private final GroupView group =
            new GroupView("g", GroupState.STABLE, 2, 5, "y", "p", "m", List.of(member), List.of());
    private final GroupRequest request =
            new GroupRequest(GroupRequest.Operation.COMMIT, "g", 2, "y", member, named, offsets);
    private final GroupResponse response = new GroupResponse(GroupError.GROUP_SUBSCRIBED_TO_TOPIC, "m", List.of(group));

    private final MemberPartition partition = new MemberPartition("t", "A".repeat(22), 1);
    private final ConsumerMember consumer = new ConsumerMember(
            new MemberSubscription(List.of("t"), "a.*", List.of("a"), "range"),
            new MemberAssignment(4, 3, new TreeMap<>(Map.of(partition, 2)), List.of(partition)),
            List.of(partition));
    private final ConsumerHeartbeat heartbeat = ConsumerHeartbeat.UNCHANGED
            .withSubscription(consumer.subscription())
            .withOwned(List.of(partition))
            .withTopics(List.of(ConsumerHeartbeat.TopicSize.unknown("t")));

    @Test
    void matchTheGoldenFile() throws IOException {
        try (InputStream golden = Objects.requireNonNull(GroupFormatsTest.class.getResourceAsStream("groups.txt"))) {
            assertThat(new String(golden.readAllBytes(), StandardCharsets.UTF_8).lines())
                    .containsExactly(
                            line("BATCH_APPENDED", new BatchRecord(7, 2, 3, 4, 5, 6, false, false, 0, 0).encode()),
                            line("GROUP_GENERATION", GroupRecord.generation(group)),
                            line("GROUP_OFFSETS", GroupRecord.offsets("g", offsets)),
                            line("GROUP_OFFSETS_DELETED", GroupRecord.offsetsDeleted("g", offsets)),
                            line("GROUP_DELETED", GroupRecord.deleted("g")),
                            line(
                                    "GROUP_OFFSETS with an epoch",
                                    GroupRecord.offsets("g", List.of(new GroupOffset("t", 1, "7", 300, "x", 5, 9)))),
                            line("request", GroupWriter.encode(request)),
                            line("response", GroupWriter.encode(response)),
                            line(
                                    "BATCH_APPENDED with an owner",
                                    new BatchRecord(7, 2, 3, 4, 5, 6, false, false, 9, 300).encode()),
                            line(
                                    "GROUP_MEMBERS",
                                    GroupRecord.members(group.withMembers(
                                            List.of(GroupMember.named("x", ""), consumer.into(member))))),
                            line("consumer heartbeat", GroupWriter.encode(heartbeat.request("g", 2, member))),
                            line("GROUP_OWNER", GroupRecord.owner("g", 9)),
                            line("DUPLICATE_ID_LIMIT", new RecordWriter(() -> ClusterLevel.L4).duplicateIdLimit(300)),
                            line(
                                    "deleted topics",
                                    PartitionMessageCodec.encode(new PartitionMessage.Topics(
                                            2, new TopicNotice(true, List.of(new TopicRef("t", "7")))))));
        }
    }

    @Test
    void areReadAsWritten() {
        assertThat(ConsumerMember.of(consumer.into(member))).isEqualTo(consumer);
        assertThat(ConsumerHeartbeat.of(heartbeat.request("g", 2, member))).isEqualTo(heartbeat);
        assertThat(new GroupReader(GroupWriter.encode(request)).request()).isEqualTo(request);
        assertThat(new GroupReader(GroupWriter.encode(response)).response()).isEqualTo(response);
    }

    @Test
    void everyTruncatedRequestIsRejected() {
        ByteBuffer whole = GroupWriter.encode(request);
        for (int length = 0; length < whole.limit(); length++) {
            assertThatThrownBy(new GroupReader(whole.slice(0, length))::request)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    private static String line(String name, ByteBuffer encoded) {
        byte[] copy = new byte[encoded.remaining()];
        encoded.get(copy);
        return name + ": " + HexFormat.of().formatHex(copy);
    }
}

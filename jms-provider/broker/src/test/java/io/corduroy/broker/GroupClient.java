package io.corduroy.broker;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupReader;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupRequest.Operation;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupWriter;
import io.corduroy.protocol.group.NamedBytes;
import io.corduroy.protocol.value.ClientInstanceId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** A consumer of group "g" that speaks frames, and keeps its member ID and generation. */
final class GroupClient {
    static final int SESSION_MS = 10_000;
    static final int REBALANCE_MS = 15_000;

    String id = "";
    String instanceId = "";
    String topic = "news";
    List<String> protocols = List.of("range");
    int sessionMs = SESSION_MS;
    int initialDelayMs;
    int generation = GroupRequest.NO_GENERATION;

    private final String user;
    private TestPartition partition;
    TestClient client;
    private List<GroupMember> toAssign = List.of();

    GroupClient(TestPartition partition, String user) {
        this.user = user;
        this.partition = partition;
        this.client = attach(partition, user);
    }

    /** Enables access control, granting each principal the consume right on a pattern. */
    static void enforce(TestPartition partition, Map<String, String> grants) {
        TestClient service = new TestClient(partition, ClientInstanceId.internal(1), "", false);
        service.attach();
        grants.forEach((principal, on) ->
                service.rows("acl.grant", Map.of("principal", principal, "rights", "consume", "on", on)));
        service.rows("acl.enable", Map.of());
    }

    /** Lets every user use the group, which would otherwise belong to its first one. */
    static void share(TestPartition partition) {
        TestClient service = new TestClient(partition, ClientInstanceId.internal(2), "", false);
        service.attach();
        service.rows("acl.grant", Map.of("principal", "user:*", "rights", "use-group", "on", "g"));
    }

    private static TestClient attach(TestPartition partition, String user) {
        TestClient client = new TestClient(partition, "", false);
        client.user = user;
        client.attach();
        return client;
    }

    void reconnect(TestPartition leader) {
        partition = leader;
        client = attach(leader, user);
    }

    GroupRequest request(Operation operation) {
        return GroupRequest.of(operation, "g", generation, GroupMember.named(id, instanceId));
    }

    GroupRequest joinRequest(Operation operation) {
        ByteBuffer subscription = ByteBuffer.allocate(8 + topic.length())
                .putShort((short) 0)
                .putInt(1)
                .putShort((short) topic.length())
                .put(bytes(topic))
                .flip();
        List<NamedBytes> supported = protocols.stream()
                .map(name -> new NamedBytes(name, subscription))
                .toList();
        GroupMember member =
                new GroupMember(id, instanceId, "c", "h", "", sessionMs, REBALANCE_MS, supported, GroupMember.NO_BYTES);
        return GroupRequest.join(operation, "g", member, initialDelayMs).withProtocolType("consumer");
    }

    /** A leader assigns "INDEX/COUNT" to each member. */
    GroupRequest syncRequest() {
        return request(Operation.SYNC)
                .withAssignments(IntStream.range(0, toAssign.size())
                        .mapToObj(i -> new NamedBytes(toAssign.get(i).id(), bytes(i + "/" + toAssign.size())))
                        .toList());
    }

    GroupRequest commitRequest(long offset) {
        return request(Operation.COMMIT).withOffsets(List.of(new GroupOffset(topic, 0, "1", offset, "", 0)));
    }

    void tell(GroupRequest request) {
        client.tell(new ClientFrame.GroupCall(1, client.nextRequest(), GroupWriter.encode(request)));
    }

    Optional<GroupResponse> poll() {
        if (client.received.isEmpty()) {
            return Optional.empty();
        }
        GroupResponse response =
                new GroupReader(client.take(ServerFrame.GroupReply.class).response()).response();
        if (!response.memberId().isEmpty()) {
            id = response.memberId();
            if (response.succeeded()) {
                generation = response.group().generation();
                toAssign = response.group().members();
            }
        }
        return Optional.of(response);
    }

    GroupResponse await() {
        partition.settle();
        return poll().orElseThrow();
    }

    GroupResponse ask(GroupRequest request) {
        tell(request);
        return await();
    }

    GroupResponse ask(Operation operation) {
        return ask(request(operation));
    }

    GroupClient join() {
        tell(joinRequest(Operation.JOIN));
        return this;
    }

    GroupError heartbeat() {
        return ask(Operation.HEARTBEAT).error();
    }

    GroupError commit(long offset) {
        return ask(commitRequest(offset)).error();
    }

    List<Long> committed() {
        return ask(Operation.FETCH_OFFSETS).group().offsets().stream()
                .map(GroupOffset::offset)
                .toList();
    }

    static String assignmentOf(GroupResponse synced) {
        return StandardCharsets.UTF_8
                .decode(synced.group().members().get(0).assignment().duplicate())
                .toString();
    }

    private static ByteBuffer bytes(String text) {
        return StandardCharsets.UTF_8.encode(text);
    }
}

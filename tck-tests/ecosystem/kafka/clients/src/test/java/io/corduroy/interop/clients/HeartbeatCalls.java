package io.corduroy.interop.clients;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.TreeSet;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;

/** Heartbeats of the consumer protocol that the Java client would not send. */
record HeartbeatCalls(Transcript transcript, String bootstrap) {
    /** Kafka's coordinator learns of a topic later than its clients, so this comes well before the calls. */
    void createTopic() throws Exception {
        transcript.create("beats", 2);
    }

    void run() throws Exception {
        call("without a group", join("m").setGroupId(""));
        call("without a member ID", join(""));
        call("with an empty instance ID", join("m").setInstanceId(""));
        call("with an empty rack", join("m").setRackId(""));
        call("without a rebalance timeout", join("m").setRebalanceTimeoutMs(-1));
        call("without a subscription", join("m").setSubscribedTopicNames(null));
        call("without a list of partitions", join("m").setTopicPartitions(null));
        call("that joins with partitions", join("m").setTopicPartitions(List.of(new TopicPartitions())));
        call("with another assignor", join("m").setServerAssignor("sticky"));
        call("with an invalid pattern", join("m").setSubscribedTopicRegex("("));
        call("with epoch -3", next("m", -3));
        call("with epoch -2 and no instance ID", next("m", -2));
        call("to a missing group", next("m", 5).setGroupId("none"));
        call("that leaves a missing group", next("m", -1).setGroupId("none"));
        int epoch = call("that joins", join("m").setInstanceId("i")).memberEpoch();
        call("without changes", next("m", epoch));
        call("with all fields", join("m").setMemberEpoch(epoch));
        call("with a later epoch", next("m", epoch + 9));
        call("of an unknown member", next("x", epoch));
        call("of an unknown instance", next("m", epoch).setInstanceId("x"));
        call("of another member for the instance", next("x", epoch).setInstanceId("i"));
        call("that joins for a live instance", join("n").setInstanceId("i"));
        call("that stops the instance", next("m", -2).setInstanceId("i"));
        call("after the stop", next("m", epoch).setInstanceId("i"));
        call("that replaces the instance", join("n").setInstanceId("i"));
        call("that leaves", next("n", -1).setInstanceId("i"));
        call("that leaves again", next("n", -1));
        call("with no topics", join("m").setGroupId("idle").setSubscribedTopicNames(List.of()));
        call("with an illegal topic", join("m").setGroupId("odd").setSubscribedTopicNames(List.of("a b", "", "beats")));
        call("that joins again", join("m").setGroupId("odd").setSubscribedTopicNames(List.of("a b", "", "beats")));
        transcript.call(
                "Heartbeat of version 0 gets an ID",
                () -> send(join("").setGroupId("old"), 0).memberId().isEmpty());
    }

    private static ConsumerGroupHeartbeatRequestData next(String member, int epoch) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId("beats")
                .setMemberId(member)
                .setMemberEpoch(epoch);
    }

    private static ConsumerGroupHeartbeatRequestData join(String member) {
        return next(member, 0)
                .setRebalanceTimeoutMs(300_000)
                .setSubscribedTopicNames(List.of("beats"))
                .setTopicPartitions(List.of());
    }

    private ConsumerGroupHeartbeatResponseData call(String name, ConsumerGroupHeartbeatRequestData request)
            throws Exception {
        ConsumerGroupHeartbeatResponseData response = send(request, 1);
        transcript.call(
                "Heartbeat " + name,
                () -> List.of(
                        Errors.forCode(response.errorCode()),
                        Math.min(1, response.memberEpoch()),
                        response.assignment() == null
                                ? "no assignment"
                                : response.assignment().topicPartitions().stream()
                                        .map(each -> new TreeSet<>(each.partitions()))
                                        .toList()));
        return response;
    }

    private ConsumerGroupHeartbeatResponseData send(ConsumerGroupHeartbeatRequestData request, int version)
            throws IOException {
        RequestHeader header = new RequestHeader(ApiKeys.CONSUMER_GROUP_HEARTBEAT, (short) version, "raw", 1);
        ByteBuffer bytes = RequestUtils.serialize(header.data(), header.headerVersion(), request, (short) version);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), Utils.getPort(bootstrap))) {
            socket.setSoTimeout(180_000);
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(4 + bytes.remaining())
                            .putInt(bytes.remaining())
                            .put(bytes)
                            .array());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            return (ConsumerGroupHeartbeatResponseData)
                    AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header)
                            .data();
        }
    }
}

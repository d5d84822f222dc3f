package io.corduroy.scale.isolation;

import static io.corduroy.scale.isolation.FramePeer.ID;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupRequest.Operation;
import io.corduroy.protocol.group.GroupWriter;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import java.util.List;
import java.util.stream.IntStream;

/** Warms a server up with small requests, so that it has compiled what a broker in service has. Leaves no state behind. */
final class OrdinaryTraffic {
    private static final String NAME = "warm-up";
    private static final int ROUNDS = 300;

    private OrdinaryTraffic() {}

    static void send(Target target) throws Exception {
        MessageFields fields = new MessageFields();
        IntStream.range(0, 20).forEach(i -> fields.property("p" + i, true));
        List<GroupOffset> offsets = IntStream.range(0, 100)
                .mapToObj(i -> new GroupOffset("t", i, "id", 1, "", 0))
                .toList();
        Frame commit = call(GroupRequest.of(Operation.COMMIT, NAME).withOffsets(offsets));
        Frame describe = call(GroupRequest.of(Operation.DESCRIBE, NAME));
        try (AdminCalls admin = new AdminCalls(target);
                FramePeer peer = new FramePeer(target)) {
            int queue = peer.queue(NAME);
            Frame batch = StreamFrameInputs.append(peer.stream(NAME), 1_000);
            for (int round = 0; round < ROUNDS; round++) {
                new FramePeer(target).close();
                peer.send(queue, 100, 0, MessageEncoder.encode(fields)).is("SendConfirmed");
                peer.ask(batch).is("Appended");
                peer.ask(commit, describe).is("GroupReply");
                admin.must(AdminVerb.QUEUE_CREATE, "name", NAME + round);
                admin.must(AdminVerb.QUEUE_LIST);
                admin.must(AdminVerb.QUEUE_DELETE, "name", NAME + round);
            }
            peer.ask(call(GroupRequest.of(Operation.DELETE, NAME))).is("GroupReply");
            admin.must(AdminVerb.QUEUE_DELETE, "name", NAME, "force", "true");
            admin.must(AdminVerb.TOPIC_DELETE, "name", NAME, "force", "true");
            admin.get("/metrics");
        }
    }

    private static Frame call(GroupRequest request) {
        return new ClientFrame.GroupCall(1, ID, GroupWriter.encode(request));
    }
}

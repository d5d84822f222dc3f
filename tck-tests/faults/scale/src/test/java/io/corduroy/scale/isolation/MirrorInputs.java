package io.corduroy.scale.isolation;

import static io.corduroy.scale.isolation.FramePeer.ID;
import static io.corduroy.scale.isolation.Target.size;

import io.corduroy.harness.Await;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.mirror.Cut;
import io.corduroy.protocol.mirror.MirrorRequest;
import io.corduroy.scale.isolation.Peer.Crowd;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** The requests of mirrors that read too much, do not read at all, or keep starting over. None fences the server. */
final class MirrorInputs {

    private static final int MAX_POSITIONS = 32_768;

    private MirrorInputs() {}

    static CostlyInput input() {
        return FrameInputs.input("MirrorCall", "the largest reads, not read, and floods of cuts", MirrorInputs::run)
                .spoilingServer();
    }

    private static ClientFrame call(MirrorRequest request) {
        return new ClientFrame.MirrorCall(ID, request.encode());
    }

    private static String run(Target target) throws Exception {
        try (FramePeer mirror = new FramePeer(target)) {
            mirror.send(mirror.queue("mirrored"), 4, 0, FramePeer.message(128 << 10))
                    .is("SendConfirmed");
            ClientFrame fetch = call(new MirrorRequest.Fetch(1, 0, MirrorRequest.MAX_READ_BYTES));
            int count = size(50, 2_000);
            try (Crowd<FramePeer> stalled = new Crowd<>(size(4, 300), () -> new FramePeer(target))) {
                stalled.stuff(FramePeer.encode(1_000, i -> fetch));
                mirror.flood(count, count, i -> fetch).isAmong("MirrorReply", "RESOURCE_EXHAUSTED", FramePeer.CLOSED);
            }
        }
        try (FramePeer mirror = new FramePeer(target)) {
            int count = size(20, 500);
            ClientFrame header = call(new MirrorRequest.Fetch(1, 0, 1));
            Await.until(
                    "the closed connections have left room",
                    () -> mirror.flood(4, 4, i -> header).of("MirrorReply") == 4);
            // Each start of a mirror pins the log anew, which must leave room for other copies.
            for (int start = 0; start < 10; start++) {
                Cut.decode(mirror.call(call(new MirrorRequest.TakeCut(1, List.of())), ServerFrame.MirrorReply.class)
                        .response());
            }
            Tally cuts = mirror.flood(
                            count,
                            count,
                            i -> call(
                                    new MirrorRequest.TakeCut(i + 1, Collections.nCopies(MAX_POSITIONS, (long) i % 2))))
                    .isAmong("MirrorReply", "RESOURCE_EXHAUSTED");
            mirror.call(new ClientFrame.Admin(0, ID, "node.backup", Map.of("label", "b")), ServerFrame.Rows.class);
            mirror.flood(count, count, i -> call(new MirrorRequest.Unfence(true)))
                    .is("MirrorReply");
            mirror.flood(count, count, i -> call(new MirrorRequest.ReadFile(i, i - 1, -1, 0, 1)))
                    .is("RESOURCE_EXHAUSTED");
            mirror.flood(2, 2, i -> new ClientFrame.MirrorCall(ID, ByteBuffer.allocate(4 << 20)))
                    .is("INVALID_ARGUMENT");
            return cuts.toString();
        }
    }
}

package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.ClientInstanceId;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.server.Node;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.Loops;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class VersionOneClientTest implements LinkHandler<Frame> {

    private final BlockingQueue<Frame> received = new LinkedBlockingQueue<>();

    @Test
    void getsARecordWithoutTheFieldThatItWouldReject() throws Exception {
        try (Node node = TestNodes.start();
                Loops loops = Loops.start("client", 1);
                RawClient kafka = new RawClient(node.kafkaAddress().orElseThrow())) {
            TestNodes.run(node, AdminVerb.TOPIC_CREATE, Map.of("name", "t", "stream", "true"));
            kafka.send(
                            RawClient.produce(
                                    "t",
                                    0,
                                    MemoryRecords.withRecords(
                                            Compression.NONE, new SimpleRecord(new byte[] {-1}, new byte[] {7}))),
                            8)
                    .produced();

            Link<Frame> link = node.connect(loops.all().get(0), this);
            link.send(new ClientFrame.Hello(1, 1, new ClientInstanceId(1, 2), "", "", "", 0, false, "test"));
            link.send(new ClientFrame.Attach(1, 1));
            link.send(new ClientFrame.Resumed(1, 2));
            link.send(
                    new ClientFrame.OpenDestination(1, 3, new DestinationName(DestinationName.Kind.TOPIC, "t"), false));
            int topic = next(ServerFrame.DestinationOpened.class).destinationId();
            link.send(new ClientFrame.OpenConsumer(
                    1,
                    4,
                    1,
                    1,
                    topic,
                    new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, "", "", false),
                    "",
                    1,
                    ClientFrame.OpenConsumer.Mode.BROWSE_RETAINED,
                    List.of()));

            assertThat(next(ServerFrame.Deliver.class).message()).isEqualTo(ByteBuffer.wrap(new byte[] {2, 7}));
        }
    }

    private <T> T next(Class<T> type) throws InterruptedException {
        Frame frame = received.take();
        assertThat(frame).isNotInstanceOf(ServerFrame.Failed.class);
        return type.isInstance(frame) ? type.cast(frame) : next(type);
    }

    @Override
    public void onOpen(Link<Frame> link) {}

    @Override
    public void onFrame(Link<Frame> link, Frame frame) {
        received.add(frame);
    }

    @Override
    public void onClosed(Link<Frame> link, CloseReason reason) {}
}

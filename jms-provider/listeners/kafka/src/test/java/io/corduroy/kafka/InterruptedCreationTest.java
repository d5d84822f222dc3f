package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.server.Node;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.loop.Loops;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class InterruptedCreationTest {

    @Test
    void producerCreatesAShareThatAFailoverLeftMissing() throws Exception {
        try (Node node = TestNodes.start("node.partitions=2");
                Loops loops = Loops.start("test", 1);
                var producer = TestNodes.producer(TestNodes.clientConfig(node))) {
            CreateHomeOnly creation = new CreateHomeOnly();
            node.connect(loops.next(), creation);
            assertThat(creation.response.get()).isInstanceOf(ServerFrame.Done.class);

            var stored = producer.send(new ProducerRecord<>("orders", 1, new byte[1], new byte[1]))
                    .get();

            assertThat(stored.offset()).isZero();
            assertThat(TestNodes.run(node, AdminVerb.STREAM_OFFSETS, Map.of("name", "orders")))
                    .extracting(row -> row.get("end-offset"))
                    .containsExactly("0", "1");
        }
    }

    /** Carries out only the first step of a topic's creation. */
    private static final class CreateHomeOnly implements LinkHandler<Frame> {
        private static final int HOME =
                MetadataImage.partitionOf(new DestinationName(DestinationName.Kind.TOPIC, "orders"), 2);

        final CompletableFuture<Frame> response = new CompletableFuture<>();

        @Override
        public void onOpen(Link<Frame> link) {
            link.send(new ClientFrame.Hello(
                    ProtocolVersion.OLDEST,
                    ProtocolVersion.NEWEST,
                    new ClientInstanceId(7, 1),
                    "",
                    "",
                    "",
                    0,
                    false,
                    "test"));
        }

        @Override
        public void onFrame(Link<Frame> link, Frame frame) {
            if (frame instanceof ServerFrame.Welcome) {
                link.send(new ClientFrame.Attach(HOME, 1));
            } else if (frame instanceof ServerFrame.Attached) {
                link.send(new ClientFrame.Admin(
                        HOME,
                        2,
                        AdminVerb.TOPIC_CREATE.key(),
                        Map.of("name", "orders", "stream", "true", "partitions", "2")));
            } else if (frame instanceof ServerFrame.Done || frame instanceof ServerFrame.Failed) {
                response.complete(frame);
            }
        }

        @Override
        public void onClosed(Link<Frame> link, CloseReason reason) {
            response.completeExceptionally(new AssertionError(reason));
        }
    }
}

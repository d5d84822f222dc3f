package io.corduroy.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.Golden;
import io.corduroy.protocol.consumer.ConsumerOptions;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import io.corduroy.protocol.routing.VirtualQueue;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class BindingOptionTest {
    private final OpenConsumer binding = new OpenConsumer(
            1,
            2,
            3,
            4,
            5,
            VirtualQueue.of("Consumer.A.VirtualTopic.x").orElseThrow().binding(),
            "",
            0,
            OpenConsumer.Mode.SHARED,
            List.of(),
            ConsumerOptions.NONE.withBindsForReader().map());

    @Test
    void keepsItsFormat() throws Exception {
        ByteBuffer encoded = BytesOutput.encode(FrameGoldenTest.receiverOf(binding), binding);
        ByteBuffer golden = Golden.read("frame/OpenConsumer-binding", encoded);

        assertThat(Golden.toHex(encoded)).isEqualTo(Golden.toHex(golden));
        assertThat(FrameGoldenTest.receiverOf(binding).decode(golden)).isEqualTo(binding);
    }
}

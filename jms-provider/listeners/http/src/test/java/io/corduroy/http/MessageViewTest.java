package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.engine.Delivery;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class MessageViewTest {
    @Test
    void showsTheSendersOwnId() {
        ByteBuffer none = ByteBuffer.allocate(0);
        ByteBuffer message = MessageEncoder.encode(
                new MessageFields().opaque(new ForeignHeader("ID:h-1:1:1:1", false, none).encode()));
        Delivery delivery =
                new Delivery(1, 1, 4, 0, 1, 7, 1, 1, 0, 0, 0, 0, 0, Origin.HERE, message, 4, false, false, false);

        assertThat(MessageView.of(delivery, none)).containsEntry("id", "ID:h-1:1:1:1");
    }
}

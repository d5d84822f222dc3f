package io.corduroy.client.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import jakarta.jms.JMSException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** Messages that have arrived by another protocol. */
class SenderIdTest {
    private static CorduroyMessage received(String id) throws JMSException {
        ByteBuffer header = new ForeignHeader(id, true, ByteBuffer.allocate(1)).encode();
        return new MessageDecoder(ObjectAllowList.defaults(), () -> {})
                .decode(MessageEncoder.encode(content().opaque(header)), Deliveries.headers(1));
    }

    private static MessageFields content() {
        return new MessageFields().text("x").property("p", 1).correlationId("c");
    }

    @Test
    void showsTheSendersIdIfThereIsOne() throws JMSException {
        assertThat(received("ID:h-1:1:1:1").getJMSMessageID()).isEqualTo("ID:h-1:1:1:1");
        assertThat(received("").getJMSMessageID()).isEqualTo(Deliveries.IDENTITY.toString());
    }

    @Test
    void forwardsEverythingButTheForeignHeader() throws JMSException {
        assertThat(received("ID:h-1:1:1:1").encode()).isEqualTo(MessageEncoder.encode(content()));
    }
}

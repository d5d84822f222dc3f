package io.corduroy.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.AmqpClient;
import java.util.Map;
import org.apache.qpid.protonj2.types.transport.Open;
import org.junit.jupiter.api.Test;

class IdleTest extends ListenerFixture {

    IdleTest() {
        super(Map.of("amqp.idle-timeout", "200ms"));
    }

    @Test
    void aClientIsToldHalfTheTimeoutAndDisconnectedAfterIt() throws Exception {
        AmqpClient client = raw();
        client.write(AmqpClient.header(AmqpClient.AMQP));
        client.readHeader();

        client.send(new Open().setContainerId(queue));

        assertThat(client.next(Open.class).getIdleTimeout()).isEqualTo(100);
        client.awaitClose();
    }
}

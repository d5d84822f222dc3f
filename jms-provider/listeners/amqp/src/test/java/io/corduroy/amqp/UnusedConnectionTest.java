package io.corduroy.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.AmqpClient;
import jakarta.jms.Connection;
import jakarta.jms.Session;
import java.util.Map;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Qpid JMS authenticates at once, but sends Open only at the first use, because the application may still set a client ID. */
@Tag("slow")
class UnusedConnectionTest extends ListenerFixture {
    UnusedConnectionTest() {
        super(Map.of("listen.handshake-timeout", "3s", "listen.max-connections", "200"));
    }

    @Test
    void outlastsTheHandshakeTimeout() throws Exception {
        Connection unused = new JmsConnectionFactory(url()).createConnection();

        raw().awaitClose();

        Session session = started(unused).createSession();
        session.createProducer(session.createQueue(queue)).send(session.createTextMessage("a"));
        assertThat(rest(queue)).containsExactly("a");
    }

    @Test
    void theOldestOfTooManyIsClosed() throws Exception {
        AmqpClient used = attached(AmqpClient.receiver(0, queue));
        AmqpClient oldest = raw();
        oldest.authenticate("ANONYMOUS", "");

        for (int i = 0; i < 100; i++) {
            raw().authenticate("ANONYMOUS", "");
        }

        oldest.awaitClose();
        send(queue, "a");
        assertThat(drain(used, 0)).containsExactly("a");
    }
}

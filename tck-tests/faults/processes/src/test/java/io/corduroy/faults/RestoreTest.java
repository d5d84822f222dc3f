package io.corduroy.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server process is replaced by its backup while a client holds a message that the backup lacks. */
@Tag("slow")
class RestoreTest {
    private static final long WAIT_MS = 60_000;

    private static BrokerProcess server(Path data) throws Exception {
        return new BrokerProcess(data, List.of("-Xmx256m", "-XX:TieredStopAtLevel=1"), List.of());
    }

    @Test
    void anEarlierClientFailsAndTheMessageThatGotItsSequenceStays(@TempDir Path directory) throws Exception {
        Path data = directory.resolve("data");
        Path backup = data.resolve("backups/monday");
        try (BrokerProcess server = server(data);
                BrokerProcess elsewhere = server(backup)) {
            server.start();
            CorduroyConnectionFactory factory = new CorduroyConnectionFactory(server.url() + "?reconnectTimeoutMs=-1");
            try (JMSContext old = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
                CompletableFuture<JMSException> failure = new CompletableFuture<>();
                old.setExceptionListener(failure::complete);
                var consumer = old.createConsumer(old.createQueue("orders"));
                try (Connection admin = factory.createConnection()) {
                    ((AdminConnection) admin).administer(AdminVerb.NODE_BACKUP, Map.of("label", "monday"));
                }
                String lostId = send(server, "lost");
                Message held = consumer.receive(WAIT_MS);
                server.kill();

                elsewhere.start(); // on another port, so that the new message is there before the client returns
                String newId = send(elsewhere, "new");
                elsewhere.kill();
                Files.move(data, directory.resolve("old"));
                Files.move(directory.resolve("old/backups/monday"), data);
                server.start();

                assertThatThrownBy(held::acknowledge).hasMessageContaining("restored to an earlier state");
                assertThat(failure.get()).hasMessageContaining("(RESTORED)");
                assertThat(newId).isNotEqualTo(lostId);
            }
            try (JMSContext fresh = factory.createContext()) {
                assertThat(fresh.createConsumer(fresh.createQueue("orders")).receiveBody(String.class, WAIT_MS))
                        .isEqualTo("new");
            }
        }
    }

    private static String send(BrokerProcess server, String text) throws JMSException {
        try (JMSContext context = new CorduroyConnectionFactory(server.url()).createContext()) {
            Message message = context.createTextMessage(text);
            context.createProducer().send(context.createQueue("orders"), message);
            return message.getJMSMessageID();
        }
    }
}

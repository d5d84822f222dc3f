package io.corduroy.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Program;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client whose prefetch overflows the heap tells the application, and new connections work. */
@Tag("slow")
class ClientHeapTest {
    private static final int SUBSCRIBERS = 240;
    private static final int MESSAGES = 2; // within the first prefetch of a new consumer
    private static final int MESSAGE_BYTES = 100_000;

    /** Lets its prefetch fill the heap, and then continues on a new connection. */
    static final class Application {
        private Application() {}

        public static void main(String[] arguments) throws Exception {
            Semaphore told = new Semaphore(0);
            Connection connection = new CorduroyConnectionFactory(arguments[0]).createConnection();
            connection.setExceptionListener(failure -> told.release());
            connection.start();
            Session session = connection.createSession(Session.CLIENT_ACKNOWLEDGE);
            session.createConsumer(session.createQueue("jobs")).receive();
            for (int i = 0; i < SUBSCRIBERS; i++) {
                session.createConsumer(session.createTopic("documents"));
            }
            session.createProducer(session.createQueue("ready")).send(session.createMessage());

            System.out.println("told " + told.tryAcquire(60, TimeUnit.SECONDS));
            try {
                session.createProducer(session.createQueue("ready")).send(session.createMessage());
            } catch (JMSException e) {
                System.out.println("the send fails");
            }
            try (JMSContext next = new CorduroyConnectionFactory(arguments[0]).createContext()) {
                connection.close();
                Message job = next.createConsumer(next.createQueue("jobs")).receive();
                System.out.println("redelivered " + job.getJMSRedelivered());
            }
        }
    }

    @Test
    void theConnectionFailsAndANewOneGetsItsMessages(@TempDir Path directory) throws Exception {
        try (Node node = Node.start(NodeConfig.defaults()
                .with("listen.address", "127.0.0.1:0", "test")
                .with("delivery.grace-period", "1s", "test"))) {
            String url = node.listen();
            try (JMSContext sender = new CorduroyConnectionFactory(url).createContext();
                    Program application = new Program(
                            directory,
                            "application",
                            Program.java("-Xmx24m", "-cp", System.getProperty("java.class.path")),
                            Application.class.getName(),
                            url)) {
                sender.createProducer().send(sender.createQueue("jobs"), "job");
                assertThat(sender.createConsumer(sender.createQueue("ready")).receive(60_000))
                        .isNotNull();

                BytesMessage document = sender.createBytesMessage();
                document.writeBytes(new byte[MESSAGE_BYTES]);
                for (int i = 0; i < MESSAGES; i++) {
                    sender.createProducer().send(sender.createTopic("documents"), document);
                }

                assertThat(application.finish()).containsSubsequence("told true", "the send fails", "redelivered true");
            }
        }
    }
}

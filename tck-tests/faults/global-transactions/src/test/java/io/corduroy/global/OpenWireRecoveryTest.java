package io.corduroy.global;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Servers;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import jakarta.jms.XAConnection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.ActiveMQXAConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.command.ActiveMQQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** An application with Classic's client dies in a two-phase commit with a database, and recovers through another node. */
@Tag("full")
@Execution(ExecutionMode.SAME_THREAD)
class OpenWireRecoveryTest {
    private static final int WAIT_MS = 60_000;

    @Test
    void recoversOnClassic(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        BrokerService classic = new BrokerService();
        classic.setDataDirectoryFile(directory.resolve("classic").toFile());
        classic.setUseJmx(false);
        classic.setUseShutdownHook(false);
        String url = "tcp://127.0.0.1:" + LocalPorts.reserve();
        classic.addConnector(url);
        classic.start();
        try {
            crashAndRecover(directory, List.of(url, url, url));
        } finally {
            classic.stop();
        }
    }

    @Test
    void recoversThroughAnotherNode(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        try (Servers cluster = new ClusterBuilder(directory, 3)
                .set("node.partitions=3")
                .listeners("openwire")
                .processes()
                .startTogether()) {
            crashAndRecover(directory, cluster.layout().addresses("tcp://", "openwire"));
        }
    }

    private static void crashAndRecover(Path directory, List<String> urls) throws Exception {
        String database = "jdbc:h2:file:" + directory.resolve("second");
        String observer = urls.get(2);
        for (CrashPoint point : List.of(CrashPoint.AFTER_SECOND_HAS_PREPARED, CrashPoint.BEFORE_FIRST_COMMITS)) {
            List<String> message = List.of(point.name());
            send(observer, point.name());
            try (WorkerProcess worker = new WorkerProcess(directory, List.of(urls.get(0), database))) {
                assertThat(worker.crashAt(point)).isEqualTo("died");
            }
            assertThat(inDoubt(observer)).hasSize(1);
            assertHolds(observer, "in", List.of());
            assertHolds(observer, "out", List.of());

            try (WorkerProcess worker = new WorkerProcess(directory, List.of(urls.get(1), database))) {
                worker.recover();
            }

            boolean decided = point == CrashPoint.BEFORE_FIRST_COMMITS;
            List<String> moved = decided ? message : List.of();
            assertThat(inDoubt(observer)).isEmpty();
            assertHolds(observer, "in", decided ? List.of() : message);
            assertHolds(observer, "out", moved);
            assertThat(CrashMatrixTest.rows(database, "select text from moved")).isEqualTo(moved);
        }
    }

    private static void send(String url, String text) throws JMSException {
        try (Connection connection = new ActiveMQConnectionFactory(url).createConnection()) {
            Session session = connection.createSession();
            session.createProducer(session.createQueue("in")).send(session.createTextMessage(text));
        }
    }

    private static Xid[] inDoubt(String url) throws Exception {
        try (XAConnection connection = new ActiveMQXAConnectionFactory(url).createXAConnection()) {
            return connection.createXASession().getXAResource().recover(XAResource.TMSTARTRSCAN);
        }
    }

    /** Consumes the queue. */
    private static void assertHolds(String url, String queue, List<String> expected) throws JMSException {
        try (Connection connection = new ActiveMQConnectionFactory(url).createConnection()) {
            connection.start();
            MessageConsumer consumer = connection.createSession().createConsumer(new ActiveMQQueue(queue));
            List<String> texts = new ArrayList<>();
            while (consumer.receive(texts.size() < expected.size() ? WAIT_MS : 500) instanceof TextMessage message) {
                texts.add(message.getText());
            }
            assertThat(texts).as(queue).isEqualTo(expected);
        }
    }
}

package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.Connection;
import jakarta.jms.XAJMSContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restored copy has an XA branch over two partitions whole or not at all. */
@Tag("slow")
class RestoredBranchTest {
    private static final List<String> QUEUES = List.of("1", "2");

    @TempDir
    Path directory;

    private static final class Branch implements Xid {
        @Override
        public int getFormatId() {
            return 1;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return new byte[] {1};
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }
    }

    private Node start(String name) throws IOException {
        return Node.start(NodeConfig.defaults()
                .withAssignment("node.data=" + directory.resolve(name))
                .withAssignment("node.partitions=2")
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment("log.segment-size=8MiB"));
    }

    private void backUp(String url, String name) {
        CommandRun run = CommandRun.of("backup", "--url", url, name);
        assertThat(run.status()).as(run.err()).isZero();
    }

    @ParameterizedTest(name = "the second log is from {0} the prepare")
    @CsvSource({"before, 0", "after, 1"})
    void recoveryCommitsAllSendsOrNone(String participant, int expected) throws Exception {
        try (Node node = start("source")) {
            String url = node.listen();
            try (Connection connection = new CorduroyConnectionFactory(url).createConnection()) {
                for (String queue : QUEUES) {
                    ((AdminConnection) connection)
                            .administer(AdminVerb.QUEUE_CREATE, Map.of("name", queue, "layout", queue));
                }
            }
            try (XAJMSContext context = new CorduroyXAConnectionFactory(url).createXAContext()) {
                backUp(url, "before");
                context.getXAResource().start(new Branch(), XAResource.TMNOFLAGS);
                QUEUES.forEach(queue -> context.createProducer().send(context.createQueue(queue), "sent"));
                context.getXAResource().end(new Branch(), XAResource.TMSUCCESS);
                context.getXAResource().prepare(new Branch());
                backUp(url, "after");
                backUp(url, "copy");
                context.getXAResource().rollback(new Branch());
            }
        }
        Path backups = directory.resolve("source/backups");
        Files.move(backups.resolve("copy/partition-2"), directory.resolve("replaced"));
        Files.move(backups.resolve(participant + "/partition-2"), backups.resolve("copy/partition-2"));

        try (Node node = start("source/backups/copy");
                XAJMSContext context = new CorduroyXAConnectionFactory(node.listen()).createXAContext()) {
            Xid[] recovered = context.getXAResource().recover(XAResource.TMSTARTRSCAN);

            assertThat(recovered).hasSize(expected);
            for (Xid branch : recovered) {
                context.getXAResource().commit(branch, false);
                assertThat(QUEUES)
                        .allSatisfy(queue -> assertThat(context.createConsumer(context.createQueue(queue))
                                        .receiveBody(String.class, 60_000))
                                .isEqualTo("sent"));
            }
        }
    }
}

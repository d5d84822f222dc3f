package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.command.ExitCode;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.loop.Loops;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adds partitions to a standalone server. */
@Tag("slow")
class GrowCommandTest {
    @TempDir
    private Path directory;

    private record TestXid() implements Xid {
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

    @Test
    void addedPartitionsHaveTheAccessRulesAndSurviveRestartAndRestore() throws Exception {
        try (SecuredNode server = new SecuredNode("node.data=" + directory, "node.partitions=1")) {
            server.administer("acl grant user:admin admin", "acl enable", "message send old --text before");
            Session open = server.connect("admin", "").createSession(Session.SESSION_TRANSACTED);
            open.createProducer(open.createQueue("old")).send(open.createTextMessage("during"));

            server.administer("cluster grow 2 --yes", "cluster grow 2 --yes", "queue create placed --layout 2");
            open.createProducer(open.createQueue("placed")).send(open.createTextMessage("after"));
            open.commit();
            server.administer("backup grown");

            assertThat(server.run("admin", "cluster grow 1").err()).contains("cannot be removed");
            assertDeniedOnPartition2(server);
        }
        for (Path data : List.of(directory, directory.resolve("backups/grown"))) {
            try (SecuredNode server = new SecuredNode("node.data=" + data, "node.partitions=1")) {
                assertThat(server.run("admin", "cluster settings --output json").out())
                        .contains("\"partition-count\": 2", "\"hash-modulus\": 1");
                assertThat(consume(server, "old", 2)).containsExactly("before", "during");
                assertThat(consume(server, "placed", 1)).containsExactly("after");
            }
        }
    }

    @Test
    void saysWhatItWillNotSpreadAndThatItRulesOutASplit() throws Exception {
        try (SecuredNode server = new SecuredNode("node.partitions=1")) {
            assertThat(server.run("admin", "cluster grow 257 --dry-run").status())
                    .isEqualTo(ExitCode.USAGE);
            assertThat(server.run("admin", "cluster grow 5 --dry-run").err())
                    .contains("from 1 to 5", "rules out", "Nothing was changed");

            CommandRun unconfirmed = server.run("admin", "cluster grow 2");
            assertThat(unconfirmed.status()).isEqualTo(ExitCode.USAGE);
            assertThat(unconfirmed.err()).contains("cannot be undone", "nothing was changed", "--yes");

            CommandRun grown = server.run("admin", "cluster grow 2 --yes");

            assertThat(grown.status()).isZero();
            assertThat(grown.out()).isEmpty();
            assertThat(grown.err()).contains("from 1 to 2", "stay on log partition 1", "rules out");
            assertThat(server.run("admin", "cluster grow 2").err()).isEmpty();
            assertThat(server.run("admin", "cluster grow 3 --yes").err())
                    .contains("from 2 to 3")
                    .doesNotContain("rules out");
        }
    }

    @Test
    void thePrintedRulePutsNewQueuesOnAllLogs() throws Exception {
        String rule;
        try (SecuredNode server = new SecuredNode("node.partitions=1")) {
            rule = server.run("admin", "cluster grow 5 --dry-run").err().replaceAll("(?m)^\\S.*\\R", "");
        }
        try (SecuredNode server = new SecuredNode(NodeConfig.parse("rule", rule), "node.partitions=1")) {
            server.administer("message send old --text before", "cluster grow 5 --yes");
            AdminConnection connection = (AdminConnection) server.connect("admin", "");
            Session session = connection.createSession();
            for (int i = 0; i < 10; i++) {
                session.createProducer(session.createQueue("used." + i)).send(session.createTextMessage("after"));
                connection.administer(AdminVerb.QUEUE_CREATE, Map.of("name", "created." + i));
            }

            for (String pattern : List.of("used.*", "created.*")) {
                assertThat(connection.administer(AdminVerb.QUEUE_LIST, Map.of("pattern", pattern)).stream()
                                .map(row -> row.get("partition"))
                                .distinct())
                        .hasSizeGreaterThanOrEqualTo(3);
            }
            assertThat(consume(server, "old", 1)).containsExactly("before");
            assertThat(consume(server, "used.3", 1)).containsExactly("after");
        }
    }

    /** A client would be stopped by the queue's home, so this asks the added partition directly. */
    private static void assertDeniedOnPartition2(SecuredNode server) throws InterruptedException {
        try (Loops loops = Loops.start("test", 1)) {
            PartitionClient client =
                    new PartitionClient(server.node, loops.all().get(0), "eve");

            assertThat(client.image().partitions()).hasSize(2);

            assertThat(client.send(new ClientFrame.Admin(2, 2, "node.stat", Map.of())))
                    .asString()
                    .contains("NOT_AUTHORIZED");
            assertThat(client.send(new ClientFrame.Attach(3, 3))).asString().contains("NOT_LEADER", "not active");
        }
    }

    @Test
    void anOpenConnectionRecoversABranchOnAnAddedPartition() throws Exception {
        try (SecuredNode server = new SecuredNode("node.partitions=1");
                XAConnection recovering = connectXa(server)) {
            XAResource recovery = recovering.createXASession().getXAResource();
            assertThat(recovery.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN))
                    .isEmpty();
            server.administer("cluster grow 2 --yes", "queue create placed --layout 2");
            try (XAConnection working = connectXa(server)) {
                XASession session = working.createXASession();
                session.getXAResource().start(new TestXid(), XAResource.TMNOFLAGS);
                session.createProducer(session.createQueue("placed")).send(session.createTextMessage("prepared"));
                session.getXAResource().end(new TestXid(), XAResource.TMSUCCESS);
                session.getXAResource().prepare(new TestXid());
            }

            Xid[] found = recovery.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN);

            assertThat(found).hasSize(1);
            recovery.commit(found[0], false);
            assertThat(consume(server, "placed", 1)).containsExactly("prepared");
        }
    }

    @Test
    void anOpenWildcardConsumerReceivesFromAnAddedPartition() throws Exception {
        try (SecuredNode server = new SecuredNode("node.partitions=1")) {
            Session session = server.connect("admin", "?routing=true").createSession();
            MessageConsumer consumer = session.createSharedDurableConsumer(session.createTopic("news.>"), "all");

            server.administer("cluster grow 2 --yes", "topic create news.late --stream=true --layout 2");
            session.createProducer(session.createTopic("news.late")).send(session.createTextMessage("hello"));

            assertThat(consumer.receive(20_000).getBody(String.class)).isEqualTo("hello");
        }
    }

    private static XAConnection connectXa(SecuredNode server) throws JMSException {
        return new CorduroyXAConnectionFactory(server.url).createXAConnection("admin", SecuredNode.PASSWORD);
    }

    private static List<String> consume(SecuredNode server, String queue, int count) {
        return server.run("admin", "message consume " + queue + " --wait 20s --body-only --count " + count)
                .out()
                .lines()
                .toList();
    }
}

package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Access rules as an operator uses them. */
@Tag("slow")
class AclCommandTest {
    private static final String DENIED = "is not authorized";
    private static final String SEND = "message send orders --text hello";
    private static final String[] SETUP = {
        "queue create orders --partitions 3",
        "acl grant user:admin admin",
        "acl grant user:ada send,consume --on orders",
        "acl enable"
    };

    @TempDir
    private Path directory;

    private static void assertEnforced(SecuredNode server) {
        assertThat(server.run("eve", SEND).err()).contains(DENIED);
        assertThat(server.run("eve", "message purge orders").err()).contains(DENIED);
        assertThat(server.run("eve", "cluster rebalance").err()).contains(DENIED);
        assertThat(server.run("ada", SEND)).matches(run -> run.status() == ExitCode.OK);
    }

    @Test
    void rulesSurviveARestartAndARestoreAndASuperuserEndsALockOut() throws Exception {
        try (SecuredNode server = new SecuredNode("node.data=" + directory)) {
            assertThat(server.run("admin", "acl enable").err()).contains("lock you out");
            server.administer(SETUP);
            assertThat(server.run("admin", "acl revoke user:admin admin").err()).contains("lock you out");
            server.administer("backup monday");
        }
        try (Node withoutUsers = Node.start(NodeConfig.defaults()
                .withAssignment("node.data=" + directory.resolve("backups/monday"))
                .withAssignment("log.segment-size=8MiB")
                .withAssignment("listen.address=127.0.0.1:0"))) {
            String url = withoutUsers.listen() + "?user=admin";
            assertThat(CommandRun.of("message", "peek", "orders", "--url", url).err())
                    .contains(DENIED);
            assertThat(CommandRun.of("acl", "disable", "--url", url).err()).contains(DENIED);
        }
        try (SecuredNode server = new SecuredNode("node.data=" + directory, "login.superusers=root; rescue")) {
            assertEnforced(server);
            assertThat(server.run("rescue", "acl grant group:staff send --on orders")
                            .status())
                    .isZero();
            assertThat(server.run("eve", SEND).status()).isZero();
        }
    }

    @Test
    void aConsumerReachesEveryPartitionOfAQueueThatWasCreatedOnFirstUse() throws Exception {
        try (SecuredNode server = new SecuredNode("destinations.defaults.partitions=3")) {
            server.administer(SETUP);
            server.administer(
                    "message send plain --text hello",
                    "message send altered --text hello",
                    "queue alter altered --max-deliveries 3",
                    "acl grant user:bob consume --on *");

            for (String queue : List.of("plain", "altered")) {
                CommandRun run = server.run("bob", "message consume " + queue + " --count 1 --wait 20s");
                assertThat(run.out()).as(run.err()).contains("hello");
            }
        }
    }

    @Test
    void aDeniedImportNamesTheGrantThatItNeeds() throws Exception {
        Path file = Files.writeString(
                directory.resolve("export"), "{\"corduroy-export\":1}\n{\"text\":\"a\"}\n{\"end\":1}\n");
        try (SecuredNode server = new SecuredNode()) {
            server.administer(SETUP);
            assertThat(server.run("ada", "message import orders " + file).err())
                    .contains("send,consume,manage on 'queue:corduroy.transfer.*'");

            server.administer("acl grant user:ada send,consume,manage --on queue:corduroy.transfer.*");
            assertThat(server.run("ada", "message import orders " + file).out()).contains("imported 1");
        }
    }

    @Test
    void aRevocationReachesAnOpenTransaction() throws Exception {
        try (SecuredNode server = new SecuredNode()) {
            server.administer(SETUP);
            server.administer(SEND + " --count 6");
            Connection connection = server.connect("ada", "");
            CompletableFuture<JMSException> told = new CompletableFuture<>();
            connection.setExceptionListener(told::complete);
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            Queue orders = session.createQueue("orders");
            MessageProducer producer = session.createProducer(orders);
            assertThat(session.createConsumer(orders).receive(30_000)).isNotNull();
            producer.send(session.createTextMessage("result"));
            connection.createSession().createConsumer(orders, "never = TRUE").setMessageListener(message -> {});

            server.administer("acl revoke user:ada send,consume --on orders");

            assertThat(told.get(10, TimeUnit.SECONDS)).isInstanceOf(JMSSecurityException.class);
            assertThatThrownBy(session::commit).isInstanceOf(JMSException.class);
            assertThatThrownBy(() -> {
                        producer.send(session.createTextMessage("late"));
                        session.commit();
                    })
                    .hasStackTraceContaining(DENIED);
            assertThat(server.run("admin", "message consume orders --count 6 --wait 20s --body-only")
                            .out()
                            .lines())
                    .hasSize(6)
                    .containsOnly("hello");
            assertThat(server.run("admin", "message peek orders").out()).doesNotContain("result", "late");
        }
    }

    @Test
    void limitsRefuseConnectionsAndSlowSendersAndEverythingIsAudited() throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger("io.corduroy.audit");
        ListAppender<ILoggingEvent> audit = new ListAppender<>();
        audit.start();
        logger.addAppender(audit);
        try (SecuredNode server = new SecuredNode()) {
            server.administer(SETUP);
            server.administer("acl limit user:ada --connections 1 --rate 100");
            assertEnforced(server);
            Connection only = server.connect("ada", "");
            assertThatThrownBy(() -> server.connect("ada", "")).hasMessageContaining("connection limit");
            only.close();

            long startNs = System.nanoTime();
            assertThat(server.run("ada", SEND + " --count 150").status()).isZero();
            assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs))
                    .isGreaterThan(400);
        } finally {
            logger.detachAppender(audit);
        }
        assertThat(audit.list)
                .map(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.matches(".*ALLOWED user=.admin.*127.0.0.1.*acl.limit.*rate=100.*"))
                .anyMatch(line -> line.matches(".*DENIED user=.eve.*message.purge.*orders.*"))
                .anyMatch(line -> line.matches(".*DENIED user=.eve.*OpenDestination.*orders.*"))
                .anyMatch(line -> line.matches(".*DENIED user=.ada.*connection limit.*"))
                .noneMatch(line -> line.contains(SecuredNode.PASSWORD));
    }

    @Test
    @Tag("full")
    void aNodeThatMissedTheRulesNeverServesWithoutThem() throws Exception {
        ClusterBuilder cluster = new ClusterBuilder(directory, 3);
        try (SecuredNode second = new SecuredNode(cluster.settings(2));
                SecuredNode third = new SecuredNode(cluster.settings(3))) {
            try (SecuredNode first = new SecuredNode(cluster.settings(1))) {
                awaitSuccess(first, "cluster status --check");
            }
            awaitSuccess(second, "queue list");
            second.administer(SETUP);
            assertEnforced(third);

            try (SecuredNode first = new SecuredNode(cluster.settings(1))) {
                CommandRun attempt;
                do {
                    assertThat(first.run("eve", "cluster rebalance").status()).isNotZero();
                    attempt = first.run("eve", "message purge orders");
                    assertThat(attempt.status()).isNotZero();
                } while (!attempt.err().contains(DENIED));
                awaitSuccess(first, "cluster status --check");
                assertEnforced(first);
                third.node.close();
                awaitSuccess(first, "queue list");
                assertEnforced(first);
                first.administer("acl revoke user:ada send --on orders");
                assertThat(second.run("ada", SEND).err()).contains(DENIED);
            }
        }
    }

    private static void awaitSuccess(SecuredNode server, String command) {
        Await.until(command + " succeeds", () -> server.run("admin", command).status() == ExitCode.OK);
    }
}

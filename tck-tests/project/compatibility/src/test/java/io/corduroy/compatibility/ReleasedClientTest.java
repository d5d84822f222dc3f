package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.CommandProcess;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The previous release's client and command work with this server. Older ones are refused. */
@Timeout(1800)
@Tag("slow")
final class ReleasedClientTest {
    private static final long WAIT_MS = 60_000;
    private static final Pattern JSON_FIELD = Pattern.compile("\"[\\w.-]+\"(?=\\s*:)");

    private final Build current = Build.current();

    @TempDir
    Path directory;

    @Test
    void theClientsOfBothReleasesWorkWithBothServers() throws Exception {
        Build released = Release.newest().build();
        Workload byCurrent = new Workload("current", Release.newest());
        Workload byReleased = new Workload("released", Release.newest());
        try (BrokerProcess server = released.server(directory.resolve("data"))) {
            server.start();
            byCurrent.write(current, server.url());
            List<String> fields = jsonFields(released, server);
            assertThat(jsonFields(current, server)).containsAll(fields);
            server.kill();

            server.useJar(current.jar());
            server.start();

            assertThat(jsonFields(current, server)).containsAll(fields);
            assertThat(jsonFields(released, server)).containsAll(fields);
            byCurrent.check(released, server.url());
            byReleased.write(released, server.url());
            byReleased.check(current, server.url());
            ClosingSenders.closeAtFullQueue(released, server.url(), "full");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FIRST", "SEVENTH"})
    @Tag("full")
    void anOlderClientAndCommandAreRefusedAtOnceWithTheUpgradeStep(Release release) throws Exception {
        Build older = release.build();
        try (BrokerProcess server = current.server(directory.resolve("data"))) {
            server.start();

            // With so many attempts, a refusal that the client takes for a passing one outlasts the test.
            ConnectionFactory factory = older.client(server.url() + "?connectAttempts=1000000");
            assertThatThrownBy(() -> factory.createConnection().close())
                    .isInstanceOf(JMSException.class)
                    .hasMessageContaining("0.8.0");
            CommandProcess command = older.corduroy("queue", "list", "--url", server.url());
            assertThat(command.status()).isNotZero();
            assertThat(command.errors()).contains("0.8.0");
        }
    }

    private static List<String> jsonFields(Build command, BrokerProcess server) throws Exception {
        String json = command.corduroy("queue", "list", "--output=json", "--url", server.url())
                .succeeded();
        List<String> fields = JSON_FIELD
                .matcher(json)
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
        assertThat(fields).isNotEmpty();
        return fields;
    }

    @Test
    void theReleasedClientLogsInAndClosesUnderARateLimit() throws Exception {
        String users = directory.resolve("users").toString();
        String password = current.corduroy("user", "add", "shop", "--generate", "--users=" + users)
                .succeeded()
                .strip();
        try (BrokerProcess server = current.server(4, directory.resolve("data"), "login.users=" + users)) {
            server.start();
            try (Admin admin = new Admin(current, server.url() + "?user=shop&password=" + password)) {
                ClosingSenders.closeUnderRateLimit(Release.newest().build(), server.url(), admin, "shop", password);
            }
        }
    }

    @Test
    void aReleasedBackupIsRecognizedAndTheReleasedClientGivesUp() throws Exception {
        Build released = Release.newest().build();
        Path data = directory.resolve("data");
        try (BrokerProcess server = released.server(data);
                BrokerProcess elsewhere = current.server(data.resolve("backups/copy"))) {
            server.start();
            try (JMSContext old = released.client(server.url() + "?reconnectTimeoutMs=600000")
                    .createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
                JMSConsumer consumer = old.createConsumer(old.createQueue("orders"));
                released.corduroy("backup", "copy", "--url", server.url()).succeeded();
                old.createProducer().send(old.createQueue("orders"), "lost");
                Message held = consumer.receive(WAIT_MS);
                server.kill();

                elsewhere.start(); // on another port, so that the new message is there before the client returns
                try (JMSContext sender = released.client(elsewhere.url()).createContext()) {
                    sender.createProducer().send(sender.createQueue("orders"), "new");
                }
                elsewhere.kill();
                Files.move(data, directory.resolve("old"));
                Files.move(directory.resolve("old/backups/copy"), data);
                server.useJar(current.jar());
                server.start();

                assertThatThrownBy(held::acknowledge).hasMessageContaining("restored to an earlier state");
                try (JMSContext fresh = released.client(server.url()).createContext()) {
                    Message found =
                            fresh.createConsumer(fresh.createQueue("orders")).receive(WAIT_MS);
                    assertThat(found.getBody(String.class)).isEqualTo("new");
                    assertThat(found.getJMSMessageID()).isNotEqualTo(held.getJMSMessageID());
                }
            }
        }
    }

    @Test
    @Tag("full")
    void anIdleConnectionOutlivesAShortTimeoutInBothDirections() throws Exception {
        Build released = Release.newest().build();
        try (BrokerProcess older = released.server(directory.resolve("older"), "listen.idle-timeout=1s");
                BrokerProcess newer = current.server(directory.resolve("newer"), "listen.idle-timeout=1s")) {
            older.start();
            newer.start();
            try (JMSContext toOlder = current.client(older.url()).createContext();
                    JMSContext toNewer = released.client(newer.url()).createContext()) {
                JMSConsumer atOlder = toOlder.createConsumer(toOlder.createQueue("orders"));
                JMSConsumer atNewer = toNewer.createConsumer(toNewer.createQueue("orders"));

                assertThat(atOlder.receive(2_500)).isNull();

                toOlder.createProducer().send(toOlder.createQueue("orders"), "later");
                toNewer.createProducer().send(toNewer.createQueue("orders"), "later");
                assertThat(atOlder.receiveBody(String.class, WAIT_MS)).isEqualTo("later");
                assertThat(atNewer.receiveBody(String.class, WAIT_MS)).isEqualTo("later");
            }
        }
    }
}

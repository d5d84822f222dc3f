package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.BrokerProcess;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.Queue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A standalone server, its files and its clients, from each release and from this build. */
@Timeout(1800)
@Tag("slow")
final class ReleasedServerTest {

    private static final Pattern JSON_FIELD = Pattern.compile("\"[\\w.-]+\"(?=\\s*:)");

    private final Build current = Build.current();

    @TempDir
    Path directory;

    @ParameterizedTest
    @MethodSource(Release.TESTED)
    void opensReleasedCheckpointsLogsAndBackupsForBothClients(Release release) throws Exception {
        Build released = release.build();
        Workload inCheckpoint = new Workload("checkpoint", release);
        Workload inLog = new Workload("log", release);
        GatewayWorkload foreignInCheckpoint = new GatewayWorkload("checkpoint", release);
        GatewayWorkload foreignInLog = new GatewayWorkload("log", release);
        Listeners listeners = Listeners.reserve();
        try (BrokerProcess server = released.server(directory.resolve("data"), listeners.settings(release))) {
            server.start();
            inCheckpoint.write(released, server.url());
            foreignInCheckpoint.write(listeners);
            server.terminate(60_000);
            server.start();
            inLog.write(current, server.url());
            foreignInLog.write(listeners);
            released.corduroy("backup", "copy", "--url", server.url()).succeeded();
            List<String> fields = jsonFields(released, server);
            assertThat(jsonFields(current, server)).containsAll(fields);
            server.kill();

            server.useJar(current.jar());
            server.start();

            assertThat(jsonFields(current, server)).containsAll(fields);
            assertThat(jsonFields(released, server)).containsAll(fields);
            inCheckpoint.check(current, server.url());
            inLog.check(released, server.url());
            foreignInCheckpoint.check(listeners);
            foreignInLog.check(listeners);
            if (release.level() >= 7) {
                ClosingSenders.closeAtFullQueue(released, server.url(), "full");
            }
        }
        try (BrokerProcess restored = current.server(directory.resolve("data/backups/copy"))) {
            restored.start();
            restored.terminate(60_000);
            restored.start();

            inCheckpoint.check(released, restored.url());
            inLog.check(current, restored.url());
        }
    }

    @Test
    void severalConnectionsOfOneFactoryWorkWithAServerThatDoesNotMultiplex() throws Exception {
        try (BrokerProcess server = Release.FIRST.build().server(directory.resolve("data"))) {
            server.start();
            ConnectionFactory factory = current.client(server.url());
            List<JMSContext> contexts = new ArrayList<>();
            try {
                for (int i = 0; i < 8; i++) {
                    contexts.add(factory.createContext());
                }
                for (JMSContext context : contexts) {
                    Queue queue = context.createTemporaryQueue();
                    context.createProducer().send(queue, "hello");
                    assertThat(context.createConsumer(queue).receiveBody(String.class, 60_000))
                            .isEqualTo("hello");
                }
                assertThat(Files.readString(server.log())).doesNotContain("connection lost");
            } finally {
                contexts.forEach(JMSContext::close);
            }
        }
    }

    @ParameterizedTest
    @MethodSource(Release.TESTED)
    void acceptsReleasedSettingsAndUsers(Release release) throws Exception {
        Build released = release.build();
        Path config = Files.writeString(
                directory.resolve("corduroy.yaml"),
                released.corduroy("server", "config").succeeded());
        String users = directory.resolve("users").toString();
        released.corduroy("user", "add", "app", "--password", "secret", "--users", users)
                .succeeded();

        current.corduroy("server", "config", "--config", config.toString()).succeeded();
        try (BrokerProcess server = current.server(4, directory.resolve("data"), "login.users=" + users)) {
            server.start();
            try (JMSContext context = released.client(server.url()).createContext("app", "secret")) {
                Queue queue = context.createQueue("orders");
                context.createProducer().send(queue, "hello");

                assertThat(context.createConsumer(queue).receiveBody(String.class, 60_000))
                        .isEqualTo("hello");
            }
        }
    }

    static Stream<Release> releasesThatStoreUsers() {
        return Release.testedFromLevel(5);
    }

    @ParameterizedTest
    @MethodSource("releasesThatStoreUsers")
    void aStoredUserLogsInAndSendsAfterTheUpgrade(Release release) throws Exception {
        Build released = release.build();
        assertThat(released.corduroy("--version").succeeded()).contains(release.version());
        String users = directory.resolve("users").toString();
        String operator = "?user=operator&password=" + addUser(released, "operator", "--users=" + users);
        try (BrokerProcess server = released.server(4, directory.resolve("data"), "login.users=" + users)) {
            server.start();
            String password = addUser(released, "shop", "--url=" + server.url() + operator);
            server.terminate(60_000);

            server.useJar(current.jar());
            server.start();

            ConnectionFactory factory = released.client(server.url());
            factory.createConnection("shop", password).close();
            assertThatThrownBy(() -> factory.createConnection("shop", "wrong"))
                    .isInstanceOf(JMSSecurityException.class);
            if (release.level() >= 7) {
                try (Admin admin = new Admin(Build.current(), server.url() + operator)) {
                    ClosingSenders.closeUnderRateLimit(released, server.url(), admin, "shop", password);
                }
            }
        }
    }

    /** Returns the password. */
    private static String addUser(Build command, String name, String where) throws Exception {
        return command.corduroy("user", "add", name, "--generate", where)
                .succeeded()
                .strip();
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
}

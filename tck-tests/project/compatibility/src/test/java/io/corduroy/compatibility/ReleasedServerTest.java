package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.Queue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each release writes with its own server, client and command, and this build reads. */
@Timeout(1800)
@Tag("slow")
final class ReleasedServerTest {

    private final Build current = Build.current();

    @TempDir
    Path directory;

    @ParameterizedTest
    @MethodSource(Release.TESTED)
    void opensADirectoryABackupAnExportAndAMirror(Release release) throws Exception {
        Build released = release.build();
        List<Workload> own = List.of(new Workload("checkpoint", release), new Workload("log", release));
        List<GatewayWorkload> foreign =
                List.of(new GatewayWorkload("checkpoint", release), new GatewayWorkload("log", release));
        ExportWorkload export = new ExportWorkload(release, directory.resolve("export.jsonl"));
        Listeners listeners = Listeners.reserve();
        try (BrokerProcess server = released.server(directory.resolve("data"), listeners.settings(release));
                BrokerProcess mirror = released.server(directory.resolve("mirror"))) {
            String url = server.url();
            server.start();
            if (release.hasMirrors()) {
                mirror.startMirror(url);
            }
            own.get(0).write(released, url);
            foreign.get(0).write(listeners);
            server.terminate(60_000);
            long startMs = server.start();
            own.get(1).write(released, url);
            foreign.get(1).write(listeners);
            export.write(url);
            released.corduroy("backup", "copy", "--url", url).succeeded();
            if (release.hasMirrors()) {
                awaitRecoveryPoint(released);
                mirror.kill();
                copy(directory.resolve("mirror"), directory.resolve("stopped-mirror"));
            }
            server.kill();

            server.useJar(current.jar());
            server.startAndKill(startMs);
            server.start();
            server.kill(); // before a checkpoint of the new format
            server.start();
            if (release.hasMirrors()) {
                mirror.useJar(current.jar());
                mirror.startMirror(url);
                awaitRecoveryPoint(current);
                mirror.kill();
            }

            for (int i = 0; i < own.size(); i++) {
                own.get(i).check(current, url);
                foreign.get(i).check(listeners);
            }
            export.check(url);
        }

        List<String> copies = new ArrayList<>(List.of("data/backups/copy"));
        for (String mirror : release.hasMirrors() ? List.of("stopped-mirror", "mirror") : List.<String>of()) {
            current.corduroy("mirror", "promote", "--data=" + directory.resolve(mirror))
                    .succeeded();
            copies.add(mirror);
        }
        for (String copy : copies) {
            try (BrokerProcess restored = current.server(directory.resolve(copy), listeners.settings(release))) {
                restored.start();
                restored.terminate(60_000);
                restored.start();

                for (int i = 0; i < own.size(); i++) {
                    own.get(i).check(current, restored.url());
                    foreign.get(i).checkRestored(listeners);
                }
            }
        }
        assertThat(directory.resolve("data/backups/copy.log")).content().containsOnlyOnce("restore recorded");
    }

    /** Waits for one that the mirror has taken after this call began. */
    private void awaitRecoveryPoint(Build command) throws Exception {
        long beganMs = System.currentTimeMillis();
        Await.until("the mirror has a new recovery point", () -> {
            String maxAge = "--max-age=" + Math.max(1, System.currentTimeMillis() - beganMs) + "ms";
            return command.corduroy("mirror", "status", "--data=" + directory.resolve("mirror"), maxAge)
                            .status()
                    == 0;
        });
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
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
            try (JMSContext context = current.client(server.url()).createContext("app", "secret")) {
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
    void aStoredUserLogsInAfterTheUpgrade(Release release) throws Exception {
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

            ConnectionFactory factory = current.client(server.url());
            factory.createConnection("shop", password).close();
            assertThatThrownBy(() -> factory.createConnection("shop", "wrong"))
                    .isInstanceOf(JMSSecurityException.class);
        }
    }

    /** Returns the password. */
    private static String addUser(Build command, String name, String where) throws Exception {
        return command.corduroy("user", "add", name, "--generate", where)
                .succeeded()
                .strip();
    }
}

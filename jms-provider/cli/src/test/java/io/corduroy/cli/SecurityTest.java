package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.cli.command.ExitCode;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Delay;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.Users;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.Queue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Client certificates, renewal and secrets as an application and an operator see them. */
@Tag("slow")
class SecurityTest {
    private static final Path KEYS = Path.of("../../cluster/transport/src/test/resources/tls/formats");

    private static void install(String name, Path file) throws IOException {
        Files.writeString(
                file, Files.readString(KEYS.resolve(name + ".key")) + Files.readString(KEYS.resolve(name + ".pem")));
    }

    private static String sender(JMSContext context) throws Exception {
        Queue queue = context.createTemporaryQueue();
        context.createProducer().send(queue, "text");
        return context.createConsumer(queue).receive(30_000).getStringProperty("JMSXUserID");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void editingUsersKeepsTheServersAccessToTheFile(@TempDir Path directory) throws IOException {
        Path file = Files.createFile(directory.resolve("users"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        if (Files.getAttribute(file, "unix:uid").equals(0)) {
            Files.setAttribute(file, "unix:uid", 65_534);
            Files.setAttribute(file, "unix:gid", 65_534);
        }
        Map<String, Object> before = Files.readAttributes(file, "unix:uid,gid,mode");

        Users.none().write(file);

        assertThat(Files.readAttributes(file, "unix:uid,gid,mode")).isEqualTo(before);
    }

    @Test
    void aCertificateNamesTheSenderBeforeAndAfterTheServersRenewal(@TempDir Path directory) throws Exception {
        Path served = directory.resolve("server.pem");
        install("ec", served);
        NodeConfig config = NodeConfig.parse("test", """
                listen: {address: "127.0.0.1:0"}
                login: {certificate: cn, populate-user-id: true}
                tls: {enabled: true, certificates: %s, private-key: %s, trusted: %s, client-auth: want}
                """.formatted(served, served, KEYS.resolve("ed25519.pem")));
        String identity =
                "&tls.certificates=" + KEYS.resolve("ed25519.pem") + "&tls.privateKey=" + KEYS.resolve("ed25519.key");

        try (Node node = Node.start(config)) {
            String url = node.listen() + "?tls.trustedCertificates=" + KEYS;
            CorduroyConnectionFactory factory = new CorduroyConnectionFactory(url + "/ec.pem" + identity);
            assertThatThrownBy(() -> sender(new CorduroyConnectionFactory(url + "/ec.pem").createContext()))
                    .isInstanceOf(JMSSecurityRuntimeException.class);
            assertThatThrownBy(() -> sender(factory.createContext("admin", "any")))
                    .isInstanceOf(JMSSecurityRuntimeException.class);
            try (JMSContext before = factory.createContext()) {
                assertThat(sender(before)).isEqualTo("ed25519");

                install("rsa", served);
                Delay.forMs(1_100); // the files are compared once a second

                try (JMSContext after = new CorduroyConnectionFactory(url + "/rsa.pem" + identity).createContext()) {
                    assertThat(sender(after)).isEqualTo("ed25519");
                }
                assertThat(sender(before)).isEqualTo("ed25519");
            }
        }
    }

    @Test
    void secretsArePrintedOnlyOnRequest(@TempDir Path directory) throws IOException {
        String secret = "cluster.secret=0123456789abcdef";
        String masked = CommandRun.of("server", "config", "--set", secret).out();
        Path file = Files.writeString(directory.resolve("masked.yaml"), masked);
        Path data = directory.resolve("data");

        CommandRun start = CommandRun.of(
                "server", "start", "--config", file.toString(), "--data", data.toString(), "--listen", "127.0.0.1:0");

        assertThat(masked).doesNotContain("0123456789abcdef");
        assertThat(CommandRun.of("server", "config", "--set", secret, "--show-secrets")
                        .out())
                .contains("0123456789abcdef");
        assertThat(start.status()).isEqualTo(ExitCode.USAGE);
        assertThat(start.err()).contains("cluster.secret is <masked>");
        assertThat(data).doesNotExist();
    }
}

package io.corduroy.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings that would expose a node stop its start. No test here opens a port: no machine has the address 192.0.2.1. */
class UnsafeStartTest {
    private static final String KEYS =
            "tls.key-store=../../cluster/transport/src/test/resources/tls/listener.p12 tls.key-store-password=changeit";
    private static final String PEERS = "cluster.nodes=1=127.0.0.1:1 cluster.bind=192.0.2.1:9760";

    @TempDir
    private Path directory;

    private void start(String assignments) throws IOException {
        NodeConfig config = NodeConfig.defaults()
                .withAssignment("node.data=" + directory.resolve("data"))
                .withAssignment("log.segment-size=8MiB");
        for (String assignment : assignments.split(" ", -1)) {
            config = config.withAssignment(assignment);
        }
        Node.start(config).close();
    }

    private void assertRefused(String assignments, String... words) {
        assertThatThrownBy(() -> start(assignments))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(words);
        assertThat(directory).as("an older release must still open the data").isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"listen", "http", "kafka", "openwire", "amqp", "stomp", "artemis", "websocket"})
    void aListenerBeyondLoopbackNeedsLogins(String listener) {
        assertRefused(listener + ".address=192.0.2.1:1", listener + ".address", "login.users", "login.anonymous=true");
    }

    @Test
    void optionalClientCertificatesAreNoLogin() {
        assertRefused(
                "listen.address=192.0.2.1:1 tls.enabled=true tls.trusted=ca.crt tls.client-auth=want " + KEYS,
                "login.anonymous=true");
    }

    @Test
    void anOpenListenerCanBeAskedFor() throws IOException {
        start("listen.address=192.0.2.1:1 login.anonymous=true");
    }

    @ParameterizedTest
    @CsvSource({
        "tls.certificates=a, tls.enabled=true",
        "tls.private-key=a, tls.enabled=true",
        "tls.key-store=a, tls.enabled=true",
        "tls.trusted=a, tls.enabled=true",
        "tls.client-auth=need, tls.enabled=true",
        "tls.key-store=a tls.enabled=false, tls.enabled=true",
        "tls.key-store=a http.tls=true, tls.enabled=false",
        "cluster.tls.key-store=a, cluster.tls.enabled=true",
        "cluster.tls.trusted=a cluster.tls.enabled=false, cluster.tls.enabled=true"
    })
    void tlsSettingsWithoutTlsAreRefused(String assignments, String remedy) {
        assertRefused(assignments, assignments.substring(0, assignments.indexOf('=')), remedy);
    }

    @Test
    void aCertificateMayServeOnlyHttp() throws IOException {
        start("tls.enabled=false http.tls=true " + KEYS);
    }

    @Test
    void aPeerPortBeyondLoopbackNeedsASecretOrTls() {
        assertRefused(PEERS, "cluster.secret", "cluster.authentication=off");
        assertRefused(PEERS + " login.anonymous=true", "cluster.secret");
    }

    @Test
    void theStepsTowardsASecretAreNotForOtherSettings() {
        assertRefused(PEERS + " cluster.authentication=optional", "needs cluster.secret");
        assertRefused(PEERS + " cluster.authentication=off cluster.tls.enabled=true", "remove cluster.authentication");
    }
}

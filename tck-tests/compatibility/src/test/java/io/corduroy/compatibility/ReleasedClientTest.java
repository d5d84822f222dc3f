package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.BrokerProcess;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Connections that stay open through a restore or a silence, with a release on one side. */
@Timeout(1800)
@Tag("slow")
final class ReleasedClientTest {
    private static final long WAIT_MS = 60_000;

    private final Build current = Build.current();

    @TempDir
    Path directory;

    @ParameterizedTest
    @MethodSource(Release.TESTED)
    void aReleasedBackupIsRecognizedAndTheReleasedClientGivesUp(Release release) throws Exception {
        Build released = release.build();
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

    @ParameterizedTest
    @MethodSource(Release.TESTED)
    @Tag("full")
    void anIdleConnectionOutlivesAShortTimeoutInBothDirections(Release release) throws Exception {
        Build released = release.build();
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

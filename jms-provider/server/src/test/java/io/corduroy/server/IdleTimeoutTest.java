package io.corduroy.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.codec.ProtocolCodec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.link.RawClient;
import io.corduroy.server.login.Authenticator;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.TcpTransport;
import io.corduroy.transport.loop.Loops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a server with an idle timeout of one second does with silent clients. */
@Tag("slow")
class IdleTimeoutTest {
    private static final NodeConfig CONFIG = NodeConfig.defaults()
            .withAssignment("listen.address=127.0.0.1:0")
            .with(Settings.LISTEN_IDLE_TIMEOUT, 1_000L);

    private final Loops loops = Loops.start("client", 1);

    @AfterEach
    void stop() {
        loops.close();
    }

    private RawClient connect(Node node) throws IOException {
        TcpTransport<Frame> tcp = new TcpTransport<>(ProtocolCodec.ofClient(1 << 20), LinkOptions.defaults());
        InetSocketAddress address = new InetSocketAddress(
                InetAddress.getLoopbackAddress(), URI.create(node.listen()).getPort());
        return new RawClient(handler -> tcp.connect(loops.next(), address, handler));
    }

    private static ClientFrame.Hello hello(int heartbeatMs) {
        return new ClientFrame.Hello(
                ProtocolVersion.OLDEST,
                ProtocolVersion.NEWEST,
                new ClientInstanceId(7, 1),
                "",
                "",
                "",
                heartbeatMs,
                true,
                "test");
    }

    @Test
    void announcesAThirdOfTheTimeoutAndClosesASilentLinkWithoutARefusal() throws Exception {
        try (Node node = Node.start(CONFIG)) {
            RawClient client = connect(node);

            client.say(hello(3_600_000));

            assertThat(client.expect(ServerFrame.Welcome.class).heartbeatMs()).isEqualTo(333);
            client.expectEndWithoutRefusal();
        }
    }

    @Test
    void aSlowHandshakeIsNotRefusedEither() throws Exception {
        try (Node node = Node.start(CONFIG.with(Settings.LISTEN_HANDSHAKE_TIMEOUT, 100L))) {
            RawClient client = connect(node);

            client.expectEndWithoutRefusal();

            assertThat(client.closeReason()).contains("PEER");
        }
    }

    @Test
    void aClientIsToldToRepeatALoginThatWaitsForItsHash() throws Exception {
        Authenticator hashing = new Authenticator() {
            @Override
            public CompletionStage<Verdict> authenticate(Login login) {
                return new CompletableFuture<>();
            }

            @Override
            public boolean isWaiting(Login login) {
                return true;
            }
        };
        try (Node node = Node.start(CONFIG.with(Settings.LISTEN_IDLE_TIMEOUT, 30_000L), hashing)) {
            RawClient client = connect(node);

            client.say(new ClientFrame.Hello(
                    ProtocolVersion.OLDEST,
                    ProtocolVersion.NEWEST,
                    new ClientInstanceId(7, 1),
                    "",
                    "ada",
                    "secret",
                    0,
                    true,
                    "test"));

            ServerFrame.Refused refusal = client.expect(ServerFrame.Refused.class);
            assertThat(refusal.code()).isEqualTo(ErrorCode.LOGIN_PENDING);
            assertThat(refusal.text()).contains("waits for its check");
        }
    }

    @Test
    void aSlowLoginIsExplainedAndMayBeRepeated() throws Exception {
        try (Node node = Node.start(
                CONFIG.with(Settings.LISTEN_HANDSHAKE_TIMEOUT, 3_000L).with(Settings.LISTEN_IDLE_TIMEOUT, 30_000L),
                login -> new CompletableFuture<>())) {
            RawClient client = connect(node);

            client.say(RawClient.hello(1, ""));

            ServerFrame.Refused refusal = client.expect(ServerFrame.Refused.class);
            assertThat(refusal.code().passes()).isTrue();
            assertThat(refusal.text()).contains("login", "listen.handshake-timeout");
        }
    }
}

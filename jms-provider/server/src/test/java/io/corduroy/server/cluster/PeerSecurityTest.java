package io.corduroy.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.replication.PeerMessage;
import io.corduroy.replication.PeerMessage.TakeOver;
import io.corduroy.replication.Release;
import io.corduroy.replication.wire.PeerFrame.Hello;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import io.corduroy.transport.loop.Loops;
import io.corduroy.transport.tls.TlsOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class PeerSecurityTest {
    private static final String KEY_STORES = "../../cluster/transport/src/test/resources/tls/";
    private static final String SECRET = "cluster.secret=known to nodes 1 and 2";
    private static final String[] TLS = {
        "cluster.tls.enabled=true",
        "cluster.tls.key-store=" + KEY_STORES + "listener.p12",
        "cluster.tls.key-store-password=changeit"
    };

    private final Loops loops = Loops.start("peers", 1);
    private final ListenAddress first = free();
    private final Map<Integer, ListenAddress> nodes = Map.of(1, first, 2, free(), 3, free());
    private final BlockingQueue<Integer> heard = new LinkedBlockingQueue<>();
    private final List<PeerLinks> open = new ArrayList<>();

    private static ListenAddress free() {
        return new ListenAddress("127.0.0.1", LocalPorts.reserve());
    }

    private static NodeConfig config(String... assignments) {
        NodeConfig config = NodeConfig.defaults();
        for (String assignment : assignments) {
            config = config.withAssignment(assignment);
        }
        return config;
    }

    private PeerLinks links(int node, String... assignments) throws IOException {
        PeerLinks links = new PeerLinks(
                new Hello(Release.present("test"), 0, "test", node, 1, node, "", 0),
                nodes,
                loops,
                PeerSecurity.links(config(assignments)),
                1 << 20,
                new PeerTransport.Listener() {
                    @Override
                    public void onMessage(int from, int partition, PeerMessage message) {
                        heard.add(from);
                    }

                    @Override
                    public void onNote(int from, int subject, ByteBuffer text) {}
                });
        open.add(links);
        links.listen();
        return links;
    }

    /** Says something until it is heard: what is said before there is a link is lost. */
    private void assertIsHeard(PeerLinks speaker, int to, int from) throws InterruptedException {
        Integer who = null;
        for (int tries = 0; who == null && tries < 600; tries++) {
            speaker.send(to, 1, new TakeOver(1));
            who = heard.poll(100, TimeUnit.MILLISECONDS);
        }
        assertThat(who).isEqualTo(from);
    }

    @AfterEach
    void close() {
        open.forEach(PeerLinks::close);
        loops.close();
    }

    @Test
    void listensToNodesWithTheSameCertificateAndSecret() throws Exception {
        String[] both = {TLS[0], TLS[1], TLS[2], SECRET};
        PeerLinks one = links(1, both);
        PeerLinks two = links(2, both);

        assertIsHeard(one, 2, 1);
        assertIsHeard(two, 1, 2);
    }

    @ParameterizedTest
    @CsvSource({"none, off", "off, off", "off, optional", "optional, optional", "optional, required"})
    void nodesOneStepApartOnTheWayToASecretHearEachOther(String earlier, String later) throws Exception {
        PeerLinks one = earlier.equals("none") ? links(1) : links(1, SECRET, "cluster.authentication=" + earlier);
        PeerLinks two = links(2, SECRET, "cluster.authentication=" + later);

        assertIsHeard(one, 2, 1);
        assertIsHeard(two, 1, 2);
    }

    @Test
    void waitsForTheTlsHandshakeOfABusyPeer() throws Exception {
        links(1, TLS);

        try (Socket busy = new Socket(InetAddress.getLoopbackAddress(), first.port())) {
            busy.setSoTimeout(1_500);

            assertThatThrownBy(() -> busy.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
        }
    }

    private static String[] chain(String name, String... more) {
        return Stream.concat(
                        Stream.of(
                                TLS[0],
                                "cluster.tls.certificates=" + KEY_STORES + name + ".pem",
                                "cluster.tls.private-key=" + KEY_STORES + name + ".key"),
                        Stream.of(more))
                .toArray(String[]::new);
    }

    @Test
    void trustsOnlyTheLeafOfItsOwnChain() throws Exception {
        links(1, chain("chain-a"));
        PeerLinks sameIssuer = links(3, chain("chain-b", "cluster.tls.trusted=" + KEY_STORES + "ca.pem"));
        assertIsHeard(links(2, chain("chain-a")), 1, 2);

        for (int attempt = 0; attempt < 5; attempt++) {
            sameIssuer.send(1, 1, new TakeOver(1));
            assertThat(Optional.ofNullable(heard.poll(100, TimeUnit.MILLISECONDS)))
                    .isNotEqualTo(Optional.of(3));
        }
    }

    @Test
    void trustsAnIssuerThatIsConfigured() throws Exception {
        String issuer = "cluster.tls.trusted=" + KEY_STORES + "ca.pem";
        links(1, chain("chain-a", issuer));

        assertIsHeard(links(3, chain("chain-b", issuer)), 1, 3);
    }

    @Test
    void asksEveryPeerForTheSecret() throws Exception {
        links(1, SECRET);

        try (Socket outsider = new Socket(InetAddress.getLoopbackAddress(), first.port())) {
            assertThat(outsider.getInputStream().readNBytes(4)).isEqualTo("CRDY".getBytes(StandardCharsets.US_ASCII));
        }
    }

    @Test
    void demandsCertificatesOfBothEnds() {
        TlsOptions tls = PeerSecurity.links(config(TLS)).tls().orElseThrow();

        assertThat(tls.clientAuth()).isEqualTo(TlsOptions.ClientAuth.NEED);
        assertThat(tls.trusted()).isEqualTo(tls.identity());
    }

    @Test
    void refusesSettingsThatProtectNothing() {
        assertThatThrownBy(() -> PeerSecurity.links(config("cluster.secret=guess")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("openssl rand -hex 32");
        assertThatThrownBy(() -> PeerSecurity.links(config("cluster.tls.enabled=true")))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("cluster.tls.enabled needs either cluster.tls.certificates");
    }

    @Test
    void aPortIsOpenIfOtherHostsReachItWithoutAuthentication() {
        String remote = "cluster.nodes=1=192.0.2.1:9760";

        assertThat(PeerSecurity.openPort(config(remote), 1)).isPresent();
        assertThat(PeerSecurity.openPort(config(remote, "cluster.bind=127.0.0.1:9760"), 1))
                .isEmpty();
        assertThat(PeerSecurity.openPort(config(remote, "cluster.secret=0123456789abcdef"), 1))
                .isEmpty();
        assertThat(PeerSecurity.openPort(config(remote, SECRET, "cluster.authentication=optional"), 1))
                .isPresent();
        assertThat(PeerSecurity.openPort(config(), 1)).isEmpty();
    }
}

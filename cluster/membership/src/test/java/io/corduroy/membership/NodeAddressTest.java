package io.corduroy.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.transport.LinkOptions;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeAddressTest {
    private static WatchConfig first(LoopbackNodes nodes, String host, Optional<InetSocketAddress> advertised) {
        return new WatchConfig(
                nodes.name(),
                1,
                host,
                nodes.port(1),
                List.of(),
                Discovery.NODES,
                Optional.empty(),
                LinkOptions.defaults(),
                advertised);
    }

    @Test
    void aNodeBoundToTheWildcardIsFoundAtItsAdvertisedAddress() throws Exception {
        try (LoopbackNodes nodes = new LoopbackNodes()) {
            InetSocketAddress advertised = InetSocketAddress.createUnresolved("127.0.0.1", nodes.port(1));
            nodes.join(first(nodes, "0.0.0.0", Optional.of(advertised)), view -> {}, 1_000);
            BlockingQueue<List<Integer>> views = new LinkedBlockingQueue<>();

            nodes.join(2, views);

            assertThat(views.poll(20, TimeUnit.SECONDS)).isEqualTo(List.of(1, 2));
        }
    }

    @Test
    @Tag("full")
    void aNameThatPointedElsewhereIsResolvedAgain(@TempDir Path directory) throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.9 peer\n");
        List<String> options = List.of("-Djdk.net.hosts.file=" + hosts, "-Dsun.net.inetaddr.ttl=0");
        try (LoopbackNodes nodes = new LoopbackNodes();
                NodeProcess second = new NodeProcess(2, nodes, List.of("peer[" + nodes.port(1) + "]"), options)) {
            nodes.join(first(nodes, "127.0.0.1", Optional.empty()), view -> {}, 1_000);
            second.awaitNodes(2);

            Files.writeString(hosts, "127.0.0.1 peer\n");

            second.awaitNodes(1, 2);
        }
    }
}

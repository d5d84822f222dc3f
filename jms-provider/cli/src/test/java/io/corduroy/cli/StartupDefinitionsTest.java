package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.server.Node;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server with {@code node.definitions}. */
@Tag("slow")
@SuppressWarnings("try") // a node is only held open
class StartupDefinitionsTest {
    private static NodeConfig config(Path directory, String sections) throws IOException {
        Path file =
                Files.writeString(directory.resolve("d.json"), ("{'version': 1, " + sections + "}").replace('\'', '"'));
        return NodeConfig.parse("test", "listen.address: 127.0.0.1:0\nnode.partitions: 2\nlog.segment-size: 8MiB")
                .withAssignment("node.data=" + directory.resolve("data"))
                .withAssignment("node.definitions=" + file);
    }

    @Test
    void everyStartImportsTheFileAndKeepsMessages(@TempDir Path directory) throws IOException {
        String sections = """
            'queues': [{'name': 'a', 'partitions': 2, 'max-deliveries': %d}, {'name': 'b'}],
            'topics': [{'name': 't.a'}, {'name': 't.b'}],
            'subscriptions': [{'topic': 'corduroy.wildcard:t.>', 'subscription': 's', 'shared': true}],
            'grants': [{'principal': 'anonymous', 'rights': 'send', 'on': 'queue:a'}],
            'enforce-access-rules': true""";

        for (int start = 1; start <= 2; start++) {
            try (Node node = Node.start(config(directory, sections.formatted(start)))) {
                String url = "--url=" + node.listen();
                assertThat(CommandRun.of("message", "send", "b", "--text=x", url)
                                .err())
                        .contains("not authorized");
                assertThat(CommandRun.of("message", "send", "a", "--text=x", url)
                                .status())
                        .isZero();
                assertThat(CommandRun.of("queue", "stat", "a", url).out())
                        .containsPattern("(?im)^messages\\W+" + start + "$")
                        .containsPattern("(?im)^max-deliveries\\W+" + start + "$");
            }
        }
    }

    @Test
    void aClusterNodeRepeatsAFailedImportAndThenNeverImportsAgain(@TempDir Path directory) throws IOException {
        String member = "cluster.nodes=1=127.0.0.1:" + LocalPorts.reserve(2);
        assertThatThrownBy(() -> Node.start(config(directory, "'queues': [{'name': 'a', 'layout': '9'}]")
                        .withAssignment(member)))
                .hasMessageContaining("queue.create");

        for (String queue : List.of("first", "second")) {
            try (Node node = Node.start(config(directory, "'queues': [{'name': '%s'}]".formatted(queue))
                    .withAssignment(member))) {
                assertThat(CommandRun.of("queue", "list", "--url=" + node.listen())
                                .out())
                        .contains("first")
                        .doesNotContain("second");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"enable", "disable"})
    void aNodeWithANewDiskDoesNotRestoreARevokedGrant(String enforcement, @TempDir Path directory) throws Exception {
        String sections = """
'queues': [{'name': 'a'}],
'grants': [{'principal': 'anonymous', 'rights': 'admin'}, {'principal': 'user:eve', 'rights': 'send', 'on': 'a'}],
'enforce-access-rules': true""";
        String members = "cluster.nodes=1=127.0.0.1:%d,2=127.0.0.1:%d,3=127.0.0.1:%d"
                .formatted(LocalPorts.reserve(2), LocalPorts.reserve(2), LocalPorts.reserve(2));
        NodeConfig config = config(directory, sections).withAssignment(members);
        IntFunction<FutureTask<Node>> start = id -> {
            NodeConfig own = config.withAssignment("node.id=" + Math.min(id, 3))
                    .withAssignment("node.data=" + directory.resolve("disk-" + id));
            FutureTask<Node> starting = new FutureTask<>(() -> Node.start(own));
            new Thread(starting, "start-" + id).start();
            return starting;
        };
        List<FutureTask<Node>> founders = List.of(start.apply(1), start.apply(2), start.apply(3));

        try (Node first = founders.get(0).get();
                Node unused = founders.get(1).get()) {
            String url = "--url=" + first.listen();
            try (Node third = founders.get(2).get()) {
                assertThat(CommandRun.of("acl", "list", "--url=" + third.listen())
                                .out())
                        .contains("user:eve");
                assertThat(CommandRun.of("acl", enforcement, url).status()).isZero();
                assertThat(CommandRun.of("acl", "revoke", "user:eve", "send", "--on", "a", url)
                                .status())
                        .isZero();
            }
            try (Node replaced = start.apply(4).get()) {
                assertThat(CommandRun.of("acl", "list", "--url=" + replaced.listen())
                                .out())
                        .contains("anonymous")
                        .doesNotContain("user:eve");
            }
        }
    }

    @Test
    void aServerDoesNotStartWithoutAllItsDefinitions(@TempDir Path directory) {
        assertThatThrownBy(() -> Node.start(config(directory, "'qeues': []")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("qeues");
        assertThatThrownBy(() -> Node.start(config(directory, "").withAssignment("node.definitions=none.json")))
                .hasMessageContaining("cannot read");

        assertThatThrownBy(() -> Node.start(config(directory, "'queues': [{'name': 'a', 'layout': '9'}]")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("queue.create");
    }
}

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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server with {@code node.definitions}. */
@Tag("slow")
@SuppressWarnings("try") // a node is only held open
class StartupDefinitionsTest {
    private static final String RULES = """
'grants': [{'principal': 'anonymous', 'rights': 'admin'}, {'principal': 'user:eve', 'rights': 'send', 'on': 'a'}],
'enforce-access-rules': true""";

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

    /** A node whose port is open. */
    private record Started(Node node, String url) implements AutoCloseable {
        String run(String... arguments) {
            CommandRun run = CommandRun.of(Stream.concat(Stream.of(arguments), Stream.of("--url=" + url))
                    .toArray(String[]::new));
            assertThat(run.status()).as(run.err()).isZero();
            return run.out();
        }

        @Override
        public void close() {
            node.close();
        }
    }

    private static FutureTask<Started> start(NodeConfig config, List<String> members, int id, Path disk) {
        NodeConfig own = config.withAssignment("cluster.nodes=" + String.join(",", members))
                .withAssignment("node.id=" + id)
                .withAssignment("node.data=" + disk);
        FutureTask<Started> starting = new FutureTask<>(() -> {
            Node node = Node.start(own);
            return new Started(node, node.listen());
        });
        new Thread(starting, "start-" + id).start();
        return starting;
    }

    private static List<FutureTask<Started>> startAll(NodeConfig config, List<String> members, Path directory) {
        return IntStream.rangeClosed(1, members.size())
                .mapToObj(id -> start(config, members, id, directory.resolve("disk-" + id)))
                .toList();
    }

    private static List<String> members(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(id -> id + "=127.0.0.1:" + LocalPorts.reserve(2))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"enable, 1", "disable, 1", "enable, 3", "disable, 3"})
    void aNodeWithANewDiskDoesNotRestoreARevokedGrant(String enforcement, int wiped, @TempDir Path directory)
            throws Exception {
        NodeConfig config = config(directory, "'queues': [{'name': 'a'}], " + RULES);
        List<String> members = members(3);
        List<FutureTask<Started>> founders = startAll(config, members, directory);

        try (Started second = founders.get(1).get();
                Started unused = founders.get(3 - wiped).get()) {
            try (Started lost = founders.get(wiped - 1).get()) {
                assertThat(lost.run("acl", "list")).contains("user:eve");
                second.run("acl", enforcement);
                second.run("acl", "revoke", "user:eve", "send", "--on", "a");
            }
            try (Started replaced =
                    start(config, members, wiped, directory.resolve("new-disk")).get()) {
                assertThat(replaced.run("acl", "list")).contains("anonymous").doesNotContain("user:eve");
            }
        }
    }

    @Test
    void oneNodeImportsALargeFileAndALaterNodeThatStartsFirstWaitsForIt(@TempDir Path directory) throws Exception {
        String queues = IntStream.range(0, 1_000)
                .mapToObj(i -> "{'name': 'q" + i + "'}")
                .collect(Collectors.joining(", "));
        NodeConfig config = config(directory, "'queues': [" + queues + "], " + RULES);
        List<String> members = members(4);
        FutureTask<Started> added = start(config, members, 4, directory.resolve("disk-4"));
        List<FutureTask<Started>> founders = startAll(config, members.subList(0, 3), directory);

        try (Started fourth = added.get()) {

            assertThat(fourth.run("definitions", "export", "-"))
                    .contains("\"q999\"")
                    .containsPattern("\"enforce-access-rules\" ?: true");
        } finally {
            for (FutureTask<Started> founder : founders) {
                founder.get().close();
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

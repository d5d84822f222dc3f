package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.server.Node;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server with {@code node.definitions}. */
@Tag("slow")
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
    void aServerDoesNotStartWithoutAllItsDefinitions(@TempDir Path directory) {
        assertThatThrownBy(() -> Node.start(config(directory, "'qeues': []")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("qeues");
        assertThatThrownBy(() -> Node.start(config(directory, "").withAssignment("node.definitions=none.json")))
                .hasMessageContaining("cannot read");
        assertThatThrownBy(() -> Node.start(config(directory, "")
                        .withAssignment("cluster.nodes=1=127.0.0.1:1,2=127.0.0.1:2,3=127.0.0.1:3")))
                .hasMessageContaining("standalone");
        assertThatThrownBy(() -> Node.start(config(directory, "'queues': [{'name': 'a', 'layout': '9'}]")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("queue.create");
    }
}

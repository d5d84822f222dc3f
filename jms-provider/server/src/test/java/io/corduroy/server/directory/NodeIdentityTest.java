package io.corduroy.server.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.storage.FileStorage;
import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeIdentityTest {
    @TempDir
    private Path directory;

    @Test
    void version1IsKeptUntilPartitionsAreAdded() throws IOException {
        assertGolden("node-1", PartitionCounts.of(3));
    }

    @Test
    void version2HasAllCounts() throws IOException {
        assertGolden("node-2", new PartitionCounts(3, 4, 6));
    }

    private void assertGolden(String name, PartitionCounts counts) throws IOException {
        NodeIdentity identity = new NodeIdentity(7, counts, NodeIdentity.Kind.MEMBER);
        try (Storage storage = FileStorage.open(directory)) {
            identity.write(storage);

            assertThat(directory.resolve(NodeIdentity.FILE))
                    .hasSameBinaryContentAs(Path.of("src/test/resources/golden", name));
            assertThat(NodeIdentity.read(storage)).isEqualTo(identity);
        }
    }

    @Test
    void aStartFinishesAnInterruptedGrowth() throws IOException {
        try (Storage storage = FileStorage.open(directory)) {
            new NodeIdentity(1, new PartitionCounts(1, 1, 2), NodeIdentity.Kind.STANDALONE).write(storage);
        }

        try (Node node = Node.start(NodeConfig.defaults()
                .withAssignment("node.data=" + directory)
                .withAssignment("log.segment-size=8MiB"))) {
            assertThat(node.topology().partitions()).hasSize(2);
            assertThat(Files.readString(directory.resolve(NodeIdentity.FILE))).contains("active-partitions: 2");
        }
    }
}

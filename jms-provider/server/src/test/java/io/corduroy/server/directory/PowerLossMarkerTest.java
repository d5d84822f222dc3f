package io.corduroy.server.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.storage.FileStorage;
import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.MemoryStorage;
import io.corduroy.log.storage.Storage;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.offline.OfflineNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
final class PowerLossMarkerTest {

    @TempDir
    private Path directory;

    private Storage storage;
    private PowerLossMarker mark;
    private long disk;

    @BeforeEach
    void beAMember() throws IOException {
        NodeConfig config = NodeConfig.defaults().with("node.data", directory.toString(), "test");
        Node.start(config).close();
        try (OfflineNode node = OfflineNode.open(config)) {
            node.foundCluster(false);
        }
        storage = FileStorage.open(directory);
        mark = new PowerLossMarker(storage, NodeLogs.offlineReplicas(storage, NodeIdentity.read(storage), config));
        disk = disk();
    }

    @AfterEach
    void close() throws IOException {
        storage.close();
    }

    /** The number by which other nodes know the replica's disk. */
    private long disk() throws IOException {
        return ByteBuffer.wrap(
                        Files.readAllBytes(directory.resolve("partition-1").resolve("promise")))
                .getLong();
    }

    @Test
    void keepsItsIdentityWhenOnlyItsProcessDied() throws IOException {
        mark.begin(true);

        mark.revokeVotesIfLost();

        assertThat(disk()).isEqualTo(disk);
    }

    @Test
    void isAnotherAfterTheMachineHasStartedAgain() throws IOException {
        mark.begin(true);
        Files.writeString(directory.resolve("counts-on-power"), "an earlier start");

        mark.revokeVotesIfLost();

        assertThat(disk()).isNotEqualTo(disk);
    }

    @Test
    void isAnotherAfterItsDiskHasFailedWhateverEndCameThen() throws IOException {
        mark.begin(true);
        mark.markDiskFailure();
        mark.end();

        mark.revokeVotesIfLost();

        assertThat(disk()).isNotEqualTo(disk);
    }

    @Test
    void isWrittenOnAFullDisk() throws IOException {
        try (MemoryStorage full = MemoryStorage.create("full", 1 << 20)) {
            try (LogFile reserve = NodeLogs.durable(full, 1).create("reserve")) {
                reserve.write(0, List.of(ByteBuffer.allocate(1 << 20)));
            }

            new PowerLossMarker(full, mark.replicas()).begin(true);

            assertThat(full.list()).contains("counts-on-power");
        }
    }

    @Test
    void leavesNoMarkAfterAnOrderlyEnd() throws IOException {
        mark.begin(true);

        mark.end();

        assertThat(directory.resolve("counts-on-power")).doesNotExist();
    }
}

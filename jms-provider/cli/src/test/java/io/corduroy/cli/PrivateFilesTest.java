package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
class PrivateFilesTest {

    private static final String PRIVATE = "rwx------";
    private static final String SHARED = "rwxr-xr-x";

    @TempDir
    Path directory;

    private static NodeConfig on(Path data) {
        return NodeConfig.defaults()
                .withAssignment("node.data=" + data)
                .withAssignment("node.partitions=1")
                .withAssignment("listen.address=127.0.0.1:0");
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private static Path share(Path path) throws IOException {
        return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(SHARED));
    }

    @Test
    void dataBackupsExportsAndRestoredDirectoriesAreTheOwnersOnly() throws IOException {
        Path data = directory.resolve("data");
        Path backup = directory.resolve("backups/monday");
        Path export = directory.resolve("export");

        try (Node node = Node.start(on(data).withAssignment("node.backups=" + backup.getParent()))) {
            String url = node.listen();
            CommandRun.of("message", "send", "orders", "--text", "x", "--url", url);
            CommandRun.of("backup", "monday", "--url", url);
            CommandRun.of("message", "export", "orders", export.toString(), "--url", url);
        }

        assertThat(mode(data)).isEqualTo(PRIVATE);
        assertThat(mode(backup)).isEqualTo(PRIVATE);
        assertThat(mode(export)).isEqualTo("rw-------");
        Node.start(on(share(backup))).close();
        assertThat(mode(backup)).isEqualTo(PRIVATE);
    }

    @Test
    void anExistingDirectoryKeepsItsModeAndItsNewLogsArePrivate() throws IOException {
        Node.start(on(share(directory))).close();

        assertThat(mode(directory)).isEqualTo(SHARED);
        assertThat(mode(directory.resolve("partition-1"))).isEqualTo(PRIVATE);
        assertThat(mode(directory.resolve("transient-1"))).isEqualTo(PRIVATE);
    }
}

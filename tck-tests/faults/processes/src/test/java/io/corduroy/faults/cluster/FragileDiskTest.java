package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;

class FragileDiskTest {

    private static FragileDisk make(Path directory) {
        try {
            return new FragileDisk(directory, 8);
        } catch (IOException e) {
            assumeTrue(false, "SKIPPED: disks that fail need root, mkfs.ext4 and loop devices: " + e.getMessage());
            throw new IllegalStateException(e);
        }
    }

    private static void append(FileChannel file) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(20_000);
        while (bytes.hasRemaining()) {
            file.write(bytes);
        }
        file.force(false);
    }

    @Test
    void isFullAndFailsAndKeepsWhatWasFsyncedBefore() throws IOException {
        Path parent = Files.createTempDirectory(
                Path.of(System.getProperty("work.dir", "target")).toAbsolutePath(),
                "cluster-" + ProcessHandle.current().pid() + "-");
        Path directory = parent.resolve("node-1");
        Path file = directory.resolve("file");
        try (FragileDisk disk = make(directory)) {
            try (FileChannel open = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                append(open);

                disk.fill();
                assertThatThrownBy(() -> append(open)).isInstanceOf(IOException.class);
                disk.free();
                open.position(20_000);
                append(open);

                disk.fail();
                assertThatThrownBy(() -> append(open)).isInstanceOf(IOException.class);
            }
            disk.repair();
            assertThat(Files.size(file)).isEqualTo(40_000);
        }
    }
}

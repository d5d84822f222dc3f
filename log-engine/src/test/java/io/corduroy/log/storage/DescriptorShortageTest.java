package io.corduroy.log.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** An application that embeds the broker may use up the process's file descriptors for a while. */
@EnabledOnOs(OS.LINUX)
class DescriptorShortageTest {
    /** Uses a storage while no descriptor is free, and frees them once the storage waits. */
    static final class Probe {
        private Probe() {}

        public static void main(String[] arguments) throws Exception {
            Path directory = Path.of(arguments[0]);
            try (Storage storage = FileStorage.open(directory)) {
                storage.create("page").close();
                duringShortage(directory, storage::forceDirectory);
                duringShortage(directory, () -> storage.open("page").close());
            }
        }

        private static void duringShortage(Path directory, Closeable use) throws Exception {
            FutureTask<Boolean> task = new FutureTask<>(() -> {
                use.close();
                return true;
            });
            Thread user = new Thread(task);
            use.close(); // loads the classes
            List<FileChannel> hoard = new ArrayList<>();
            try {
                while (true) {
                    hoard.add(FileChannel.open(directory));
                }
            } catch (IOException exhausted) {
                user.start();
            }
            while (user.isAlive() && user.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }
            for (FileChannel each : hoard) {
                each.close();
            }
            task.get();
        }
    }

    @Test
    void aStorageWaitsForADescriptor(@TempDir Path directory) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder probe = new ProcessBuilder(
                "sh",
                "-c",
                "ulimit -n 256 && exec \"$@\"",
                "sh",
                java,
                "-cp",
                System.getProperty("java.class.path"),
                Probe.class.getName(),
                directory.toString());
        probe.environment().put("LC_ALL", "C");
        Process process = probe.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
    }
}

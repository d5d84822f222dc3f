package io.corduroy.log.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryLockTest {
    @TempDir
    private Path directory;

    /** Prints whether another process finds the directory locked. */
    static final class Probe {
        private Probe() {}

        public static void main(String[] arguments) throws IOException {
            System.out.print(FileStorage.isLocked(Path.of(arguments[0])));
        }
    }

    @Test
    void rejectedAttemptsWithinTheProcessKeepTheLock() throws Exception {
        URL[] classes = {FileStorage.class.getProtectionDomain().getCodeSource().getLocation()};
        try (FileStorage holder = FileStorage.open(directory);
                URLClassLoader second = new URLClassLoader(classes, ClassLoader.getPlatformClassLoader())) {
            Method open = second.loadClass(FileStorage.class.getName()).getMethod("open", Path.class);

            assertThatThrownBy(() -> open.invoke(null, directory)).cause().hasMessageContaining("this process");
            assertThatThrownBy(() -> FileStorage.open(directory.resolve(".")))
                    .isInstanceOf(DirectoryLockedException.class);
            assertThat(FileStorage.isLocked(directory)).isTrue();
            holder.fsyncDirectory();

            assertThat(probe()).isEqualTo("true");
        }
        assertThat(probe()).isEqualTo("false");
        FileStorage.open(directory).close();
    }

    @Test
    void aLockHeldByAnOlderReleaseInThisProcessIsKept() throws Exception {
        try (FileChannel older =
                FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            assertThat(older.tryLock()).isNotNull();

            assertThatThrownBy(() -> FileStorage.open(directory)).isInstanceOf(DirectoryLockedException.class);

            assertThat(probe()).isEqualTo("true");
        }
    }

    /** On Windows, no other process can read a locked range. */
    @Test
    void theLockLeavesTheProcessIdReadable() throws Exception {
        try (FileStorage holder = FileStorage.open(directory);
                FileChannel reader = FileChannel.open(directory.resolve("lock"));
                FileLock text = reader.tryLock(0, reader.size(), true)) {
            assertThat(text).as(holder.location()).isNotNull();
        }
    }

    @Test
    void releasingTheDirectoryClosesItsFiles() throws Exception {
        LogFile forgotten;
        try (FileStorage holder = FileStorage.open(directory)) {
            forgotten = holder.directory("partition-1").create("segment");
        }

        assertThatThrownBy(forgotten::size).isInstanceOf(ClosedChannelException.class);
    }

    private String probe() throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(
                        java, "-cp", System.getProperty("java.class.path"), Probe.class.getName(), directory.toString())
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        String errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(errors).isZero();
        return printed;
    }
}

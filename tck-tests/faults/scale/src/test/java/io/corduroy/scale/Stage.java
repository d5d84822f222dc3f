package io.corduroy.scale;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.BrokerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A server process with its own directory, which is deleted if the test passes and kept otherwise. */
final class Stage implements AutoCloseable {
    final Path directory;
    final Path data;
    final BrokerProcess server;
    private boolean passed;

    Stage(String name, List<String> jvmOptions, String... settings) throws IOException {
        this(
                Files.createTempDirectory(Path.of(System.getProperty("scale.dir", "target")), name + "-"),
                jvmOptions,
                settings);
    }

    Stage(Path directory, List<String> jvmOptions, String... settings) throws IOException {
        this.directory = directory;
        this.data = directory.resolve("data");
        String[] options = new String[2 * settings.length];
        for (int i = 0; i < settings.length; i++) {
            options[2 * i] = "--set";
            options[2 * i + 1] = settings[i];
        }
        this.server = new BrokerProcess(data, jvmOptions, List.of(options));
    }

    CorduroyConnectionFactory factory() {
        return new CorduroyConnectionFactory(server.url());
    }

    long heapBytes() throws IOException, InterruptedException {
        return ServerHeap.usedBytes(server.pid());
    }

    /** The bytes that the server has read from files and sockets, including cached pages; 0 without {@code /proc}. */
    long readBytes() throws IOException {
        Path io = Path.of("/proc", Long.toString(server.pid()), "io");
        if (!Files.exists(io)) {
            return 0;
        }
        return Files.readAllLines(io).stream()
                .filter(line -> line.startsWith("rchar: "))
                .mapToLong(line -> Long.parseLong(line.substring("rchar: ".length())))
                .sum();
    }

    /** Marks the test as passed, so that the directory is deleted. */
    void passed() {
        passed = true;
    }

    /** Prints a line of progress or measurements. */
    static void say(String format, Object... arguments) {
        System.out.printf(format + "%n", arguments);
    }

    static long mib(long bytes) {
        return bytes >> 20;
    }

    static int size(String property, int otherwise) {
        return Integer.getInteger(property, otherwise);
    }

    @Override
    public void close() throws IOException {
        server.close();
        if (passed) {
            DiskUse.delete(directory);
        } else {
            say("the server's log and data are left in %s", directory);
        }
    }
}

package io.corduroy.faults.cluster;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;

/** Programs of the system, such as {@code ip} and {@code mount}; most of them do something for root only. */
final class Tool {

    private Tool() {}

    /** Returns what it says; an exception with that if it fails, or is not there. */
    static String run(String... command) throws IOException {
        return feed("", command);
    }

    /** As {@link #run}, with something to read. */
    static String feed(String input, String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (Writer in = process.outputWriter(StandardCharsets.UTF_8)) {
            in.write(input);
        }
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        int status = process.onExit().join().exitValue();
        if (status != 0) {
            throw new IOException(String.join(" ", command) + " ended with status " + status + ": " + said);
        }
        return said;
    }
}

package io.corduroy.load.bench;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;

/**
 * Keeps the load generator's compilation out of a latency. The optimizing compiler would inline a provider's client into the
 * generator, and compile both again, on the client's only processor, whenever the rate changes or a turn begins to count. So
 * only the first-tier compiler gets the generator. Its code assumes nothing about the load. The client is compiled as usual.
 */
final class DriverCompilation {

    private static final String DIRECTIVES = "driver-directives.json";

    private DriverCompilation() {}

    /** Writes the compiler's directives into a directory, and returns the JVM options that load them. */
    static List<String> options(Path directory) throws IOException {
        Path file = Files.createDirectories(directory).resolve(DIRECTIVES);
        try (InputStream in = Objects.requireNonNull(DriverCompilation.class.getResourceAsStream(DIRECTIVES))) {
            Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
        }
        // The JVM reports each exclusion, and a driver's standard output carries its results.
        return List.of(
                "-XX:+UnlockDiagnosticVMOptions", "-XX:+DisplayVMOutputToStderr", "-XX:CompilerDirectivesFile=" + file);
    }
}

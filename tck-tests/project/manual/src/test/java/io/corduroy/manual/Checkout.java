package io.corduroy.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The source tree under test. */
final class Checkout {
    static final Path ROOT =
            Path.of(System.getProperty("checkout", "../../..")).toAbsolutePath().normalize();

    private Checkout() {}

    /** Lists the files with a suffix, except build output and hidden folders. */
    static List<Path> files(String suffix) throws IOException {
        List<Path> found = new ArrayList<>();
        collect(ROOT, suffix, found);
        return found;
    }

    private static void collect(Path directory, String suffix, List<Path> found) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.sorted().toList()) {
                String name = entry.getFileName().toString();
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    if (!name.startsWith(".") && !name.equals("target")) {
                        collect(entry, suffix, found);
                    }
                } else if (name.endsWith(suffix)) {
                    found.add(entry);
                }
            }
        }
    }
}

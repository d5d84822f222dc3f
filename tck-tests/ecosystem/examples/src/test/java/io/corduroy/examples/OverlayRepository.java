package io.corduroy.examples;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The local Maven repository of the examples. Corduroy's artifacts are those of this build. Everything else is linked to the user's
 * repository, so that downloads are cached there and no Corduroy artifact is written to it.
 */
final class OverlayRepository {

    private OverlayRepository() {}

    /** Creates the overlay in an empty directory. */
    static void create(Path overlay, Path installed, Path users) throws IOException {
        linkAllExcept("io", users, overlay);
        linkAllExcept("corduroy", users.resolve("io"), Files.createDirectory(overlay.resolve("io")));
        Files.createSymbolicLink(overlay.resolve("io/corduroy"), installed.resolve("io/corduroy"));
    }

    /** Removes the links, so that no tool follows them when it cleans the build directory. */
    static void unlink(Path overlay) throws IOException {
        try (Stream<Path> entries = Files.walk(overlay, 2)) {
            for (Path link : entries.filter(Files::isSymbolicLink).toList()) {
                Files.delete(link);
            }
        }
    }

    private static void linkAllExcept(String name, Path source, Path target) throws IOException {
        try (Stream<Path> entries = Files.list(source)) {
            for (Path entry : entries.filter(each -> !each.endsWith(name)).toList()) {
                Files.createSymbolicLink(target.resolve(entry.getFileName()), entry);
            }
        }
    }
}

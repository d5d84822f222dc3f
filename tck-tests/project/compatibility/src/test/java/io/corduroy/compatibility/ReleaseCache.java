package io.corduroy.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.corduroy.harness.CommandProcess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Keeps the builds of the releases for all checkouts of this user. A build depends on its commit, which also decides its
 * libraries, on the JDK, and on the classes that make it.
 */
final class ReleaseCache {
    private static final Path FOLDER = Path.of(
                    System.getProperty("releases.cache", System.getProperty("user.home") + "/.cache/corduroy/releases"))
            .toAbsolutePath();

    private ReleaseCache() {}

    /** Builds the commit unless it is cached. Without its history the test is skipped, or fails in CI. */
    static synchronized Build buildOf(String commit, String version) throws IOException, InterruptedException {
        Path root = Files.createDirectories(FOLDER).resolve(commit + "-" + key());
        Build build = new Build(root);
        Path complete = root.resolve("complete");
        // A class data archive is valid only for its jar's path, so the build is made in place, under a lock.
        try (FileChannel lock = FileChannel.open(Path.of(root + ".lock"), CREATE, WRITE)) {
            lock.lock();
            if (!Files.exists(complete)) {
                delete(root);
                extract(commit, root);
                ReleaseCompiler.compile(root, version, build.jar());
                build.corduroy("server", "archive"); // if this JDK cannot make one, the servers only start more slowly
                Files.createFile(complete);
            }
        }
        return build;
    }

    private static String key() throws IOException {
        CRC32C hash = new CRC32C();
        hash.update((System.getProperty("java.home") + Runtime.version()).getBytes(UTF_8));
        for (Class<?> maker : List.of(ReleaseCache.class, ReleaseCompiler.class, ReleaseLibraries.class)) {
            try (InputStream code = maker.getResourceAsStream(maker.getSimpleName() + ".class")) {
                hash.update(code.readAllBytes());
            }
        }
        return "%08x".formatted(hash.getValue());
    }

    private static void extract(String commit, Path root) throws IOException, InterruptedException {
        Path checkout = Build.current().root();
        boolean present = Files.exists(checkout.resolve(".git"))
                && CommandProcess.runIn(checkout, List.of("git", "cat-file", "-e", commit))
                                .status()
                        == 0;
        String missing = "the released commit " + commit + " is not in the git history of this tree";
        if (!present && System.getenv("CI") != null) {
            throw new AssertionError(missing + "; run git fetch --unshallow");
        }
        assumeTrue(present, "SKIPPED: " + missing);
        Path archive = Files.createDirectories(root).resolve("source.tar");
        List<String> command = new ArrayList<>(List.of("git", "archive", "-o", archive.toString(), commit));
        command.addAll(List.of("pom.xml", "log-engine", "cluster", "jms-provider", "ra-adapter", ":!*/src/test/*"));
        CommandProcess.runIn(checkout, command).succeeded();
        CommandProcess.runIn(root, List.of("tar", "xf", archive.toString())).succeeded();
        Files.delete(archive);
    }

    /** Removes what an interrupted build has left. */
    private static void delete(Path root) throws IOException {
        if (Files.exists(root)) {
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}

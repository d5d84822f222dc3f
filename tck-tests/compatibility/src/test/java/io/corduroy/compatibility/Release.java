package io.corduroy.compatibility;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The released commits, oldest first. */
enum Release {
    FIRST("f12cce93", 1, "0.1.0-SNAPSHOT"),
    SECOND("21f25641", 2, "0.1.0-SNAPSHOT"),
    THIRD("fa52a0b7", 3, "0.1.0-SNAPSHOT"),
    FOURTH("ac352db0", 4, "0.1.0-SNAPSHOT"),
    FIFTH("fcea3de4", 5, "0.5.0"),
    SIXTH("f9ac8af8", 6, "0.6.0");

    private final String commit;
    private final int level;
    private final String version;

    Release(String commit, int level, String version) {
        this.commit = commit;
        this.level = level;
        this.version = version;
    }

    /** The highest cluster level that it supports. */
    int level() {
        return level;
    }

    /** Its Maven version. */
    String version() {
        return version;
    }

    static Release newest() {
        return values()[values().length - 1];
    }

    /** Whether it has the OpenWire, AMQP and STOMP listeners. */
    boolean hasGateway() {
        return level >= 4;
    }

    /** The folders of the shipped modules that its command did not contain. */
    List<String> libraries() {
        return this == FIRST
                ? List.of("ra-adapter/adapter")
                : List.of("ra-adapter/adapter", "jms-provider/junit", "jms-provider/spring-boot-starter");
    }

    /** Compiles the commit from the git history, once; its jar also has the libraries. Without that history the test is skipped, or fails in CI. */
    synchronized Build build() throws IOException, InterruptedException {
        Path root = Path.of("target", "release-" + commit).toAbsolutePath();
        Build build = new Build(root);
        Path built = root.resolve("compiled");
        if (!Files.exists(built)) {
            extractTo(root);
            ReleaseCompiler.compile(root, version, build.jar());
            Files.createFile(built);
        }
        return build;
    }

    private void extractTo(Path root) throws IOException, InterruptedException {
        Path checkout = Build.current().root();
        boolean present = Files.exists(checkout.resolve(".git"))
                && Command.run(checkout, List.of("git", "cat-file", "-e", commit))
                                .status()
                        == 0;
        String missing = "the released commit " + commit + " is not in the git history of this tree";
        if (!present && System.getenv("CI") != null) {
            throw new AssertionError(missing + "; run git fetch --unshallow");
        }
        assumeTrue(present, missing);
        String archive = Files.createDirectories(root).resolve("source.tar").toString();
        Command.run(
                        checkout,
                        List.of(
                                "git",
                                "archive",
                                "-o",
                                archive,
                                commit,
                                "log-engine",
                                "cluster",
                                "jms-provider",
                                "ra-adapter/adapter"))
                .succeeded();
        Command.run(root, List.of("tar", "xf", archive)).succeeded();
    }

    @Override
    public String toString() {
        return commit;
    }
}

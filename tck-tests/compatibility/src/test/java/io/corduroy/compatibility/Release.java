package io.corduroy.compatibility;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** The released commits, oldest first. */
enum Release {
    FIRST("f12cce93", 1, "ra-adapter/adapter"),
    SECOND("21f25641", 2, "ra-adapter/adapter,jms-provider/junit,jms-provider/spring-boot-starter"),
    THIRD("fa52a0b7", 3, "ra-adapter/adapter,jms-provider/junit,jms-provider/spring-boot-starter");

    private final String commit;
    private final int level;
    private final String libraries;

    Release(String commit, int level, String libraries) {
        this.commit = commit;
        this.level = level;
        this.libraries = libraries;
    }

    /** The highest cluster level that it supports. */
    int level() {
        return level;
    }

    /** The folders of the shipped modules that the command does not contain. */
    List<String> libraries() {
        return List.of(libraries.split(","));
    }

    /** Builds the commit from the git history, once. Without that history the test is skipped, or fails in CI. */
    synchronized Build build() throws IOException, InterruptedException {
        Path root = Path.of("target", "release-" + commit).toAbsolutePath();
        Path built = root.resolve("built");
        if (!Files.exists(built)) {
            extractTo(root);
            if (this != FIRST) {
                keepTestJar(root.resolve("jms-provider/client-engine/pom.xml"));
            }
            Files.writeString(root.resolve(".mvn/jvm.config"), " -XX:TieredStopAtLevel=1", StandardOpenOption.APPEND);
            Command.run(
                            root,
                            List.of(
                                    Path.of(System.getProperty("maven.home"), "bin", "mvn")
                                            .toString(),
                                    "-B",
                                    "-q",
                                    "-Dquick",
                                    "-Dmaven.test.skip",
                                    "-Dmaven.antrun.skip",
                                    "-Dmaven.repo.local=" + System.getProperty("maven.repository"),
                                    "--projects=jms-provider/cli," + libraries,
                                    "--also-make",
                                    "package"))
                    .succeeded();
            Files.createFile(built);
        }
        return new Build(root);
    }

    /** Maven resolves the client's test dependencies even if it compiles no tests, so this jar must exist, if empty. */
    private static void keepTestJar(Path pom) throws IOException {
        String unskipped = "$0<configuration><skip>false</skip></configuration>";
        Files.writeString(pom, Files.readString(pom).replaceFirst("<goal>test-jar</goal>\\s*</goals>", unskipped));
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
        Command.run(checkout, List.of("git", "archive", "-o", archive, commit)).succeeded();
        Command.run(root, List.of("tar", "xf", archive)).succeeded();
    }

    @Override
    public String toString() {
        return commit;
    }
}

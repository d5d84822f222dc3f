package io.corduroy.cli.server;

import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.command.Subcommand;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.commons.io.file.PathUtils;
import picocli.CommandLine.Command;

/** {@code corduroy server archive}: writes a class data sharing archive for the current JVM. */
@Command(
        name = "archive",
        description =
                "Speed up startup by writing a class data sharing archive, corduroy.jsa, next to corduroy.jar. Run it again"
                        + " after changing Java or moving the jar; an outdated archive is ignored.",
        mixinStandardHelpOptions = true)
final class ServerArchive extends Subcommand implements Callable<Integer> {

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path jar = jar();
        Path archive = jar.resolveSibling("corduroy.jsa");
        Path work = Files.createTempDirectory(jar.getParent(), "archive-");
        try {
            Path made = work.resolve("made.jsa");
            Path java = Path.of(System.getProperty("java.home"), "bin", "java");
            Process process = new ProcessBuilder(trainingCommand(java, jar, made, work.resolve("data")))
                    .redirectErrorStream(true)
                    .start();
            String reported = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0 || !Files.exists(made)) {
                throw new CommandFailure(
                        ExitCode.FAILED, "the JVM did not create an archive; its output:\n" + reported);
            }
            // Atomically, so that a starting server sees either the old file or the new one.
            Files.move(made, archive, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            PathUtils.deleteDirectory(work);
        }
        say(archive.toString());
        return ExitCode.OK;
    }

    private static Path jar() {
        try {
            Path place = Path.of(ServerArchive.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            if (Files.isRegularFile(place)) {
                return place;
            }
            throw new CommandFailure(ExitCode.FAILED, "only classes in a jar can be archived, not those in " + place);
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the jar's location is not a valid URI", e);
        }
    }

    /** The command line that starts the training run and writes the archive. */
    private static List<String> trainingCommand(Path java, Path jar, Path archive, Path data) {
        return List.of(
                java.toString(),
                "-XX:ArchiveClassesAtExit=" + archive,
                "-XX:TieredStopAtLevel=1", // the archive holds no compiled code
                "-cp",
                jar.toString(),
                "io.corduroy.cli.ArchiveTrainingRun",
                data.toString());
    }
}

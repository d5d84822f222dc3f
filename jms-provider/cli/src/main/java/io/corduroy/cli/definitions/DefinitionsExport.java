package io.corduroy.cli.definitions;

import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ConnectionOptions;
import io.corduroy.cli.command.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code corduroy definitions export}. */
@Command(
        name = "export",
        description = "Write queues, topics, streams, durable subscriptions and access rules to a JSON file.",
        footer = {
            "  corduroy definitions export definitions.json",
            "  corduroy definitions export - | jq '.queues[].name'"
        })
final class DefinitionsExport extends Action {

    @Mixin
    private final ConnectionOptions server = new ConnectionOptions().withLiteralNames();

    @Parameters(index = "0", paramLabel = "FILE", description = "File to create, or - for standard output.")
    private String file = "";

    @Option(names = "--force", description = "Overwrite the file if it exists.")
    private boolean force;

    @Option(names = "--skip-access-rules", description = "Leave out the access rules, which need the admin right.")
    private boolean skipAccessRules;

    @Override
    public Integer call() {
        if (!file.equals("-") && !force && Files.exists(Path.of(file))) {
            throw new CommandFailure(ExitCode.CONFLICT, file + " already exists; add --force to overwrite it");
        }
        return server.read(connection -> {
            write(DefinitionsWriter.format(ServerDefinitions.export(connection, !skipAccessRules)));
            return ExitCode.OK;
        });
    }

    private void write(String text) {
        if (file.equals("-")) {
            PrintWriter out = out();
            out.print(text);
            out.flush();
            return;
        }
        try {
            writePrivately(Path.of(file), text);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "cannot write " + file + ": " + e, e);
        }
    }

    /** The file has user names and access rules. A temporary file is readable by its owner only; a pipe or device is not replaced. */
    private static void writePrivately(Path path, String text) throws IOException {
        if (Files.exists(path) && !Files.isRegularFile(path)) {
            Files.writeString(path, text);
            return;
        }
        Path target = Files.exists(path) ? path.toRealPath() : path.toAbsolutePath();
        Path next = Files.createTempFile(Objects.requireNonNull(target.getParent()), ".definitions", ".new");
        try {
            Files.writeString(next, text);
            Files.move(next, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(next);
        }
    }
}

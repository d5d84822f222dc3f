package io.corduroy.cli.definitions;

import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ConnectionOptions;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.command.Warning;
import io.corduroy.cli.output.OutputOption;
import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.InvalidArgumentException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code corduroy definitions import}. */
@Command(
        name = "import",
        description = "Create and alter what a definitions file describes. Deletes nothing, and can be repeated.",
        footer = {
            "  corduroy definitions import definitions.json --dry-run",
            "  corduroy definitions export - | corduroy definitions import - --url corduroy://staging:9750"
        })
final class DefinitionsImport extends Action {
    private static final List<String> COLUMNS = List.of("result", "action", "kind", "name", "detail");

    @Mixin
    private final ConnectionOptions server = new ConnectionOptions().withLiteralNames();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Parameters(index = "0", paramLabel = "FILE", description = "Definitions file, or - for standard input.")
    private String file = "";

    @Option(names = "--dry-run", description = "List the changes without making them.")
    private boolean dryRun;

    @Option(names = "--skip-access-rules", description = "Leave out the access rules, which need the admin right.")
    private boolean skipAccessRules;

    @Override
    public Integer call() {
        Definitions definitions = skipAccessRules ? read().withoutAccessRules() : read();
        ConnectionOptions.Work work = connection -> new Run(connection).apply(plan(connection, definitions));
        return dryRun ? server.read(work) : server.run(work);
    }

    private Definitions read() {
        try {
            if (file.equals("-")) {
                return DefinitionsReader.read(System.in, "standard input", this::warn);
            }
            try (InputStream in = Files.newInputStream(Path.of(file))) {
                return DefinitionsReader.read(in, file, this::warn);
            }
        } catch (InvalidArgumentException e) {
            throw new CommandFailure(ExitCode.USAGE, e.getMessage() + "\nnothing was changed", e);
        } catch (NoSuchFileException e) {
            throw new CommandFailure(ExitCode.NOT_FOUND, file + " does not exist", e);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "cannot read " + file + ": " + e, e);
        }
    }

    private void warn(String warning) {
        Warning.print(spec.commandLine(), warning);
    }

    private static List<Change> plan(AdminConnection connection, Definitions definitions) throws JMSException {
        try {
            return ImportPlan.of(definitions, ServerDefinitions.matching(connection, definitions));
        } catch (InvalidArgumentException e) {
            throw new CommandFailure(ExitCode.FAILED, "use the server's release of this command: " + e.getMessage(), e);
        }
    }

    /** Makes the changes one by one. A failure does not stop the others, unless the connection is lost. */
    private final class Run {
        private final AdminConnection connection;
        private final List<Map<String, String>> rows = new ArrayList<>();
        private int failureStatus = ExitCode.OK;
        private boolean lost;

        Run(AdminConnection connection) {
            this.connection = connection;
        }

        int apply(List<Change> changes) {
            for (Change change : changes) {
                if (change.request().isEmpty()) {
                    report("skipped", change, change.detail());
                } else if (dryRun) {
                    report("planned", change, change.detail());
                } else if (lost) {
                    report("skipped", change, "the connection was lost; run the import again");
                } else if (change.request().get().verb() == AdminVerb.ACL_ENABLE && count("failed") > 0) {
                    report("skipped", change, "after a failed change, enforcement could lock applications out");
                } else {
                    make(change, change.request().get());
                }
            }
            if (!rows.isEmpty() || output.isJson()) {
                output.print(COLUMNS, rows, spec);
            }
            err().println(summary());
            return failureStatus == ExitCode.OK && count("skipped") > 0 ? ExitCode.CONFLICT : failureStatus;
        }

        private void make(Change change, AdminRequest request) {
            try {
                connection.administer(request.verb(), request.arguments());
                report("done", change, change.detail());
            } catch (JMSException e) {
                report("failed", change, String.valueOf(e.getMessage()));
                lost = "CONNECTION_LOST".equals(e.getErrorCode());
                failureStatus = Math.max(
                        failureStatus,
                        lost || e instanceof JMSSecurityException ? ExitCode.UNREACHABLE : ExitCode.FAILED);
            }
        }

        private void report(String result, Change change, String detail) {
            List<String> cells = List.of(result, change.action(), change.kind(), change.name(), detail);
            Map<String, String> row = new LinkedHashMap<>();
            COLUMNS.forEach(column -> row.put(column, cells.get(row.size())));
            rows.add(row);
        }

        private long count(String result) {
            return rows.stream().filter(row -> result.equals(row.get("result"))).count();
        }

        private String summary() {
            if (rows.isEmpty()) {
                return "no changes: the server matches the file";
            }
            return dryRun
                    ? "dry run: " + count("planned") + " planned, " + count("skipped") + " skipped; nothing was changed"
                    : count("done") + " done, " + count("skipped") + " skipped, " + count("failed") + " failed";
        }
    }
}

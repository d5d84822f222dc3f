package io.corduroy.cli.logdump;

import io.corduroy.broker.state.StateMismatch;
import io.corduroy.broker.storage.CheckpointCheck;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.CommandGroup;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.output.JsonRows;
import io.corduroy.cli.output.OutputOption;
import io.corduroy.cli.output.ProgressReporter;
import io.corduroy.cli.output.TypedCells;
import io.corduroy.log.LogInspector;
import io.corduroy.log.storage.FileStorage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code corduroy log}: inspects a data directory offline and read-only. */
@Command(
        name = "log",
        description = "Inspect a data directory offline, read-only.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  corduroy log verify /var/lib/corduroy",
            "  corduroy log stats /var/lib/corduroy --output json",
            "  corduroy log dump /var/lib/corduroy --from 8388608 --limit 100"
        })
public final class LogCommand extends CommandGroup {
    private static final Pattern PARTITION = Pattern.compile("partition-([1-9][0-9]{0,8})");

    @Command(
            name = "dump",
            description = "Print the position, type and size of every record.",
            mixinStandardHelpOptions = true)
    int dump(
            @Parameters(paramLabel = "DIR", description = "Data directory or partition directory.") Path directory,
            @Option(
                            names = "--from",
                            paramLabel = "POSITION",
                            defaultValue = "0",
                            description = "Log position to start from.")
                    long from,
            @Option(
                            names = "--limit",
                            paramLabel = "N",
                            description = "Maximum number of records of each log.",
                            defaultValue = "" + Long.MAX_VALUE,
                            showDefaultValue = Visibility.NEVER)
                    long limit,
            @Mixin OutputOption output)
            throws IOException {
        PrintWriter out = out();
        RecordPrinter printer = new RecordPrinter();
        boolean damaged = false;
        for (Map.Entry<String, Path> log : logs(directory).entrySet()) {
            long[] left = {limit};
            List<LogInspector.Problem> problems = inspector(log.getValue())
                    .dump(
                            from,
                            (file, batch) -> {
                                for (int i = 0; i < batch.recordCount() && left[0] > 0; i++, left[0]--) {
                                    Map<String, Object> row = new LinkedHashMap<>(Map.of("log", log.getKey()));
                                    row.putAll(printer.row(batch, i));
                                    out.println(output.isJson() ? JsonRows.object(row) : line(row));
                                }
                                return left[0] > 0;
                            },
                            LogInspector.Progress.NONE);
            damaged |= report(log.getKey(), problems);
        }
        out.flush();
        return damaged ? ExitCode.DAMAGED : ExitCode.OK;
    }

    @Command(
            name = "verify",
            description =
                    "Verify all logs and the state in their checkpoints; exits with status 6 if durable data is corrupted.",
            mixinStandardHelpOptions = true)
    int verify(
            @Parameters(paramLabel = "DIR", description = "Data directory or partition directory.") Path directory,
            @Mixin OutputOption output)
            throws IOException {
        List<Map<String, Object>> rows = new ArrayList<>();
        boolean damaged = false;
        for (Map.Entry<String, Path> log : logs(directory).entrySet()) {
            List<LogInspector.Problem> problems = inspector(log.getValue()).verify(progress());
            for (LogInspector.Problem each : problems) {
                rows.add(row(
                        log.getKey(), each.severity(), each.file(), each.position(), each.found(), each.expected()));
            }
            if (isDamage(problems)) {
                damaged = true;
                continue;
            }
            for (StateMismatch each : mismatchesIn(log.getValue())) {
                rows.add(row(log.getKey(), each.kind(), "", "", each.found(), each.expected()));
                damaged |= each.kind() != StateMismatch.Kind.MISREAD;
            }
        }
        if (rows.isEmpty() && !output.isJson()) {
            out().println("sound");
        } else {
            output.print(List.of("log", "severity", "file", "position", "found", "expected"), rows, spec);
        }
        out().flush();
        return damaged ? ExitCode.DAMAGED : ExitCode.OK;
    }

    private static Map<String, Object> row(
            String log, Enum<?> severity, String file, Object position, String found, String expected) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("log", log);
        row.put("severity", severity.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        row.put("file", file);
        row.put("position", position);
        row.put("found", found);
        row.put("expected", expected);
        return row;
    }

    /** Checks the state in a log partition's checkpoint. Partition 0 has another kind of state, and a server changes its files. */
    private List<StateMismatch> mismatchesIn(Path log) throws IOException {
        Matcher name = PARTITION.matcher(String.valueOf(log.toRealPath().getFileName()));
        List<StateMismatch> found = new ArrayList<>();
        if (name.matches() && !isInUse(log)) {
            try {
                CheckpointCheck.run(Integer.parseInt(name.group(1)), FileStorage.readOnly(log), found::add);
            } catch (IOException e) {
                warn(log + ": its state was not checked: " + e.getMessage());
            }
        }
        return found;
    }

    @Command(
            name = "stats",
            description = "Count files, batches, records and bytes of each log.",
            mixinStandardHelpOptions = true)
    int stats(
            @Parameters(paramLabel = "DIR", description = "Data directory or partition directory.") Path directory,
            @Mixin OutputOption output)
            throws IOException {
        List<Map<String, Object>> rows = new ArrayList<>();
        boolean damaged = false;
        for (Map.Entry<String, Path> log : logs(directory).entrySet()) {
            LogInspector.Statistics statistics = inspector(log.getValue()).statistics(progress());
            rows.add(row(log.getKey(), statistics));
            damaged |= report(log.getKey(), statistics.problems());
        }
        output.print(List.of(), rows, spec);
        return damaged ? ExitCode.DAMAGED : ExitCode.OK;
    }

    private static Map<String, Object> row(String name, LogInspector.Statistics statistics) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("log", name);
        row.put("segments", statistics.segmentFiles());
        row.put("segment-bytes", statistics.segmentFileBytes());
        row.put("spares", statistics.spareFiles());
        row.put("checkpoints", statistics.checkpointFiles());
        row.put("batches", statistics.batches());
        row.put("records", statistics.records());
        // Only the state machine knows which records are live, so this count needs a checkpoint.
        row.put("live-at-checkpoint", statistics.checkpointFiles() == 0 ? "" : statistics.liveRecords());
        row.put("first", statistics.firstPosition());
        row.put("end", statistics.endPosition());
        row.put("epoch", statistics.lastEpoch());
        row.put("records-per-batch", oneDecimal(statistics.recordsPerBatch()));
        row.put("log-bytes-per-record", oneDecimal(statistics.overheadBytesPerRecord()));
        return row;
    }

    private static Object oneDecimal(double value) {
        return TypedCells.number(String.format(Locale.ROOT, "%.1f", value));
    }

    /** A data directory's partitions by name, or the one log that the directory is. */
    private static Map<String, Path> logs(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new CommandFailure(ExitCode.NOT_FOUND, directory + ": no such directory");
        }
        Map<String, Path> logs = new TreeMap<>();
        try (Stream<Path> entries = Files.list(directory)) {
            entries.filter(entry -> String.valueOf(entry.getFileName()).startsWith("partition-"))
                    .forEach(entry -> logs.put(String.valueOf(entry.getFileName()), entry));
        }
        if (logs.isEmpty()) {
            if (FileStorage.readOnly(directory).list().isEmpty()) {
                throw new CommandFailure(ExitCode.NOT_FOUND, directory + " contains no log");
            }
            logs.put(String.valueOf(directory.getFileName()), directory);
        }
        return logs;
    }

    private LogInspector inspector(Path log) throws IOException {
        if (isInUse(log)) {
            warn("a server is using " + log.toAbsolutePath().getParent()
                    + ": writes in progress may be reported as a torn tail, and the state is not checked");
        }
        return new LogInspector(FileStorage.readOnly(log));
    }

    private static boolean isInUse(Path log) throws IOException {
        Path node = log.toAbsolutePath().getParent();
        return node != null && FileStorage.isLocked(node);
    }

    private void warn(String text) {
        err().println(text);
        err().flush();
    }

    private LogInspector.Progress progress() {
        ProgressReporter progress = new ProgressReporter(err(), "read", "bytes");
        return (doneBytes, totalBytes) -> progress.add(doneBytes - progress.done());
    }

    private boolean report(String log, List<LogInspector.Problem> problems) {
        problems.forEach(problem -> warn(log + ": " + problem));
        return isDamage(problems);
    }

    private static boolean isDamage(List<LogInspector.Problem> problems) {
        return problems.stream().anyMatch(problem -> problem.severity() == LogInspector.Severity.DAMAGE);
    }

    private static String line(Map<String, Object> row) {
        return row.entrySet().stream()
                .map(cell -> cell.getKey() + "=" + cell.getValue())
                .collect(Collectors.joining(" "));
    }
}

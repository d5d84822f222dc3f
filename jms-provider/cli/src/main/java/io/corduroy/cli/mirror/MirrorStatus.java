package io.corduroy.cli.mirror;

import io.corduroy.broker.storage.MirrorContacts;
import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.DurationArgument;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.output.OutputOption;
import io.corduroy.cli.output.TypedCells;
import io.corduroy.server.mirror.MirrorControl;
import io.corduroy.server.mirror.StoredCut;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code corduroy mirror status}. */
@Command(
        name = "status",
        description =
                "Show what a mirror is doing, and the age of its last recovery point: what a promotion would lose.",
        footer = {"  corduroy mirror status --data /var/lib/corduroy --max-age 10s"})
final class MirrorStatus extends Action {
    /** A mirror follows the clock only roughly. A cut that is further in the future has no known age. */
    private static final long TOLERANCE_MS = 2_000;

    @Mixin
    private final MirrorDirectory directory = new MirrorDirectory();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Option(
            names = "--max-age",
            paramLabel = "DURATION",
            description = "Exit with status 1 if the last recovery point is older, or there is none.")
    private Optional<DurationArgument> maxAge = Optional.empty();

    @Override
    public Integer call() throws IOException {
        Optional<StoredCut> cut = directory.cut();
        Optional<Long> ageMs = cut.map(stored -> System.currentTimeMillis() - stored.timeMs())
                .filter(age -> age >= -TOLERANCE_MS)
                .map(age -> Math.max(0, age));
        MirrorControl.Report report = directory.isRunning()
                ? directory.control().report().orElse(new MirrorControl.Report("starting", "", ""))
                : new MirrorControl.Report("stopped", "", "");
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("state", report.state());
        row.put(
                "cut",
                cut.map(stored -> Instant.ofEpochMilli(stored.timeMs()).toString())
                        .orElse(""));
        row.put("cut-age-ms", ageMs.isPresent() ? ageMs.get() : "");
        row.put("partitions", cut.isPresent() ? cut.get().cut().created() : "");
        row.put("remaining-bytes", TypedCells.number(report.remainingBytes()));
        row.put("problem", report.problem());
        row.put(
                "mirror",
                cut.map(stored -> MirrorContacts.idOf(stored.mirror())).orElse(""));
        output.print(List.copyOf(row.keySet()), List.of(row), spec);
        if (maxAge.isPresent() && ageMs.map(age -> age > maxAge.get().ms()).orElse(true)) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    ageMs.map(age -> "the last recovery point is " + age + " ms old")
                            .orElse(
                                    cut.isPresent()
                                            ? "the clock was set back since the last recovery point, so its age is unknown"
                                            : "the mirror has no recovery point yet"));
        }
        return ExitCode.OK;
    }
}

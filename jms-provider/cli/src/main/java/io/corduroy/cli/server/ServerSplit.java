package io.corduroy.cli.server;

import io.corduroy.broker.split.LogSplit;
import io.corduroy.broker.state.offline.SplitInventory;
import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.DirectoryOwner;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.command.OfflineDirectoryOptions;
import io.corduroy.cli.output.ProgressReporter;
import io.corduroy.log.storage.FileStorage;
import io.corduroy.log.storage.Storage;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.server.offline.DirectorySplit;
import io.corduroy.server.text.Printable;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code corduroy server split}. */
@Command(
        name = "split",
        description = {
            "Copy a stopped server's only log into a new data directory with several log partitions.",
            "Destinations are spread over the partitions with their messages, and the result is verified. The source,"
                    + " a standalone server's directory or a backup, stays unchanged. Repeat an interrupted split."
        },
        footer = {
            "  corduroy server split --data old --to new --partitions 6 --dry-run",
            "  corduroy server split --data old --to new --partitions 6"
        })
final class ServerSplit extends Action {
    private static final int MAX_PARTITIONS = 256;
    private static final int MAX_LISTED = 50;
    private static final int MIB_SHIFT = 20;

    /** What a new file system has, or a split that was interrupted at once. */
    private static final Set<String> IN_EMPTY = Set.of("lost+found", "lock", "node.tmp");

    @Mixin
    private final OfflineDirectoryOptions directory = new OfflineDirectoryOptions();

    @Option(
            names = "--to",
            required = true,
            paramLabel = "DIR",
            description = "The new data directory; missing or empty.")
    private Path target = Path.of("");

    @Option(
            names = "--partitions",
            required = true,
            paramLabel = "N",
            description = "The number of log partitions, 2 to 256. It cannot be split again.")
    private int partitions;

    @Option(
            names = "--gather",
            paramLabel = "PATTERN",
            description = "Also keep the matching topics together on log partition 1; repeatable.")
    private List<String> gather = List.of();

    @Option(
            names = "--allow-gathering",
            description =
                    "Accept that delete-after-idle no longer applies to the topics that are gathered on log partition 1.")
    private boolean allowGathering;

    @Option(names = "--dry-run", description = "Print the plan and what prevents it, and write nothing.")
    private boolean dryRun;

    @Override
    public Integer call() {
        if (partitions < 2 || partitions > MAX_PARTITIONS) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--partitions is " + partitions + "; allowed: 2 to " + MAX_PARTITIONS);
        }
        List<TopicPattern> patterns = gather.stream().map(ServerSplit::pattern).toList();
        directory.withConfig(config -> {
            Path source = OfflineDirectoryOptions.existingDirectory(config);
            Storage lock = FileStorage.open(source);
            try (lock) {
                long roomBytes = roomInTarget(source);
                DirectorySplit split = DirectorySplit.plan(
                        config, FileStorage.readOnly(source), partitions, patterns, System.currentTimeMillis());
                print(split.log());
                requirePossible(split.log(), roomBytes);
                if (dryRun) {
                    warnOf(split.log().predictLimits());
                    say("Nothing prevents the split. This was a dry run, so nothing was written.");
                } else {
                    write(split, source);
                }
            }
        });
        return ExitCode.OK;
    }

    private static TopicPattern pattern(String text) {
        try {
            return TopicPattern.parse(text);
        } catch (InvalidArgumentException e) {
            throw new CommandFailure(ExitCode.USAGE, "--gather " + text + ": " + e.getMessage(), e);
        }
    }

    /** Checks the target, and returns the space that it has once an interrupted split is removed. */
    private long roomInTarget(Path source) throws IOException {
        Path existing = target.toAbsolutePath().normalize();
        while (!Files.exists(existing)) {
            existing = Objects.requireNonNull(existing.getParent());
        }
        if (!Files.isDirectory(existing) || existing.toRealPath().startsWith(source.toRealPath())) {
            throw new CommandFailure(ExitCode.USAGE, "--to " + target + " must be a directory outside " + source);
        }
        long freeBytes = Math.min(FileStorage.readOnly(existing).freeBytes(), Long.MAX_VALUE / 2);
        File[] entries = Objects.requireNonNullElse(
                target.toFile().listFiles(file -> !IN_EMPTY.contains(file.getName())), new File[0]);
        if (entries.length > 0 && !DirectorySplit.isUnfinished(FileStorage.readOnly(target))) {
            throw new CommandFailure(ExitCode.CONFLICT, "--to " + target + " is not empty; choose a new directory");
        }
        return freeBytes
                + Stream.of(entries)
                        .map(File::listFiles)
                        .filter(Objects::nonNull)
                        .flatMap(Stream::of)
                        .mapToLong(File::length)
                        .sum();
    }

    private void print(LogSplit plan) {
        for (int partition = 1; partition <= partitions; partition++) {
            SplitInventory.Totals totals = plan.totalsOf(partition);
            say("log partition " + partition + ": " + totals.destinations() + " destinations, " + totals.messages()
                    + " messages");
        }
        if (!plan.unspread().isEmpty()) {
            say("These topics are gathered on log partition 1 to keep their order:" + lines(plan.unspread()));
        }
        say("The split copies " + (plan.copiedBytes() >> MIB_SHIFT) + " MiB and needs "
                + (plan.neededBytes() >> MIB_SHIFT) + " MiB of disk space.");
    }

    void requirePossible(LogSplit plan, long roomBytes) {
        List<String> obstacles = new ArrayList<>(plan.obstacles());
        for (TopicPattern pattern : plan.unmatched()) {
            obstacles.add("--gather " + pattern + " matches no topic; give a name or a pattern such as 'orders.>'");
        }
        if (!allowGathering && !plan.gathered().isEmpty()) {
            obstacles.add("delete-after-idle does not apply to gathered topics such as "
                    + plan.gathered().get(0) + "; add --allow-gathering to accept that");
        }
        if (roomBytes < plan.neededBytes()) {
            obstacles.add("the disk of " + target + " has only " + (roomBytes >> MIB_SHIFT)
                    + " MiB free; choose another disk or fewer partitions");
        }
        if (!obstacles.isEmpty()) {
            throw new CommandFailure(ExitCode.CONFLICT, "the log cannot be split:" + lines(obstacles));
        }
    }

    private void write(DirectorySplit split, Path source) throws IOException {
        ProgressReporter progress =
                new ProgressReporter(err(), "copied", "of " + (split.log().copiedBytes() >> MIB_SHIFT) + " MiB");
        AtomicLong copiedBytes = new AtomicLong();
        try (Storage storage = FileStorage.open(target)) {
            DirectoryOwner owner = new DirectoryOwner(target, source);
            try (owner) {
                split.write(
                        storage, bytes -> progress.add((copiedBytes.addAndGet(bytes) >> MIB_SHIFT) - progress.done()));
            }
        }
        progress.end();
        warnOf(split.log().reachedLimits());
        say(target + " has " + partitions + " verified log partitions. Start the server on it with node.partitions="
                + partitions + ". Once it has served clients, never start " + source + " again.");
    }

    private void warnOf(List<String> limits) {
        if (!limits.isEmpty()) {
            PrintWriter err = err();
            err.println(
                    "warning: a server with this command's heap and settings will reject requests:" + lines(limits));
            err.flush();
        }
    }

    private static String lines(List<?> items) {
        return items.stream()
                        .limit(MAX_LISTED)
                        .map(each -> "\n  " + Printable.line(each.toString()))
                        .collect(Collectors.joining())
                + (items.size() > MAX_LISTED ? "\n  and " + (items.size() - MAX_LISTED) + " more" : "");
    }
}

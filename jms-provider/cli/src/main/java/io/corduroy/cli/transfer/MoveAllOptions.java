package io.corduroy.cli.transfer;

import io.corduroy.cli.output.OutputOption;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that only {@code migrate --all} has. */
final class MoveAllOptions {
    static final List<String> NAMES = List.of(
            "--include",
            "--exclude",
            "--dry-run",
            "--shared",
            "--no-local",
            "--amqp",
            "--management-url",
            "--scheduler-directory",
            "--back-to",
            "--output");

    @Option(
            names = "--include",
            paramLabel = "PATTERN",
            description =
                    "With --all: only names that match, where * matches any characters. A pattern may begin with queue:, topic: or subscription:. Repeatable.")
    List<String> included = new ArrayList<>();

    @Option(
            names = "--exclude",
            paramLabel = "PATTERN",
            description = "With --all: not the names that match. Repeatable.")
    List<String> excluded = new ArrayList<>();

    @Option(names = "--dry-run", description = "With --all: print the plan, and change nothing.")
    boolean dryRun;

    @Option(
            names = "--shared",
            paramLabel = "PATTERN",
            description = "The subscriptions on Artemis that are shared although they have a client ID. Repeatable.")
    List<String> shared = new ArrayList<>();

    @Option(
            names = "--no-local",
            paramLabel = "PATTERN",
            description =
                    "The subscriptions on Classic that were created with noLocal, or none. With a wrong value, Classic deletes their messages. Repeatable.")
    List<String> noLocal = new ArrayList<>();

    @Option(
            names = "--amqp",
            paramLabel = "PATTERN",
            description = "With --back-to artemis: the subscriptions whose subscribers use AMQP, or none. Repeatable.")
    List<String> amqp = new ArrayList<>();

    @Option(
            names = "--management-url",
            paramLabel = "URL",
            description = "Classic's Jolokia endpoint, such as http://admin:admin@old:8161/api/jolokia/.")
    Optional<URI> managementUrl = Optional.empty();

    @Option(
            names = "--scheduler-directory",
            paramLabel = "PATH",
            description = "Move the scheduled messages out of this directory of a stopped Classic.")
    Optional<Path> schedulerDirectory = Optional.empty();

    @Option(
            names = "--back-to",
            paramLabel = "BROKER",
            description = "With --all: move from Corduroy to artemis or classic.")
    Optional<BrokerKind> backTo = Optional.empty();

    @Mixin
    final OutputOption output = new OutputOption();

    boolean selects(Backlog backlog) {
        return (included.isEmpty() || backlog.matchesAny(included)) && !backlog.matchesAny(excluded);
    }
}

package io.corduroy.cli.transfer;

import io.corduroy.artemis.message.CoreNames;
import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ConnectionOptions;
import io.corduroy.cli.command.DestinationArgument;
import io.corduroy.cli.command.DurationArgument;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.output.ProgressReporter;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.JMSException;
import jakarta.jms.TransactionRolledBackException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code corduroy migrate}. */
@Command(
        name = "migrate",
        description =
                "Move a queue, or a whole broker, from Artemis or ActiveMQ Classic, or back. Run it again to resume after a failure.",
        footer = {
            "  corduroy migrate orders --from artemis --from-url tcp://old:61616 --client-jar /opt/artemis/lib",
            "  corduroy migrate --all --from artemis --from-url tcp://old:61616 --client-jar /opt/artemis/lib --dry-run",
            "  corduroy migrate --all --back-to artemis --back-url tcp://old:61616 --client-jar /opt/artemis/lib"
        })
public final class Migrate extends Action.OnServer {

    @Mixin
    private final TransferOptions transfer = new TransferOptions();

    @Mixin
    private final MoveAllOptions whole = new MoveAllOptions();

    @Parameters(arity = "0..1", paramLabel = "QUEUE", description = "Name of the source queue.")
    private Optional<DestinationArgument> named = Optional.empty();

    @Option(names = "--all", description = "Move all queues, topics, durable subscriptions and scheduled messages.")
    private boolean all;

    @Option(names = "--from", paramLabel = "BROKER", description = "artemis or classic.")
    private Optional<BrokerKind> from = Optional.empty();

    @Option(
            names = {"--from-url", "--back-url"},
            paramLabel = "URL",
            description = "URL of the other broker.")
    private Optional<String> url = Optional.empty();

    @Option(
            names = "--client-jar",
            required = true,
            paramLabel = "PATH",
            description = "Jar, or directory of jars, with the other broker's javax or jakarta client; repeatable.")
    @SuppressWarnings("NullAway.Init") // required
    private List<Path> jars;

    @Option(
            names = {"--from-user", "--back-user"},
            paramLabel = "NAME",
            description = "User name at the other broker.")
    private Optional<String> user = Optional.empty();

    @Option(
            names = {"--from-password", "--back-password"},
            paramLabel = "PASSWORD",
            interactive = true,
            arity = "0..1",
            description =
                    "Password at the other broker; prompts if given without a value. Default: $CORDUROY_FROM_PASSWORD.")
    private Optional<String> password = Optional.empty();

    @Option(
            names = "--to",
            paramLabel = "DESTINATION",
            description = "Queue, stream or subscription in Corduroy. Default: the queue of the same name.")
    private Optional<DestinationArgument> to = Optional.empty();

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            defaultValue = "3s",
            description = "Stop when no message arrives for this long. Default: ${DEFAULT-VALUE}.")
    @SuppressWarnings("NullAway.Init") // required
    private DurationArgument idle;

    @Option(
            names = "--follow",
            description =
                    "Keep moving new messages, and reconnect to either broker, until stopped with Ctrl-C or SIGTERM.")
    private boolean follow;

    @Option(names = "--ignore-delayed", description = "Run even though the Artemis queue has delayed messages.")
    private boolean ignoreDelayed;

    @Option(
            names = "--properties-as-text",
            description = "Store char and byte[] properties as strings, bytes in Base64, instead of stopping at them.")
    private boolean propertiesAsText;

    @Option(
            names = "--from-max-delivery-attempts",
            paramLabel = "N",
            description =
                    "The max-delivery-attempts of the Artemis address; -1 is unlimited. Required, and used, only if the source does not report it.")
    private Optional<Integer> statedAttempts = Optional.empty();

    /** Whether --to names a queue or subscription that exists. */
    private boolean hasChosenQueue;

    @Override
    public Integer call() throws IOException, InterruptedException {
        BrokerKind kind = checkOptions();
        for (Path jar : jars) {
            if (!Files.isReadable(jar)) {
                throw new CommandFailure(ExitCode.NOT_FOUND, "cannot read --client-jar " + jar);
            }
        }
        to.ifPresent(this::checkTarget);
        // The library stays open: the client's threads load classes after its connection is closed.
        ForeignBroker broker = new ForeignBroker(
                kind,
                new ClientLibrary(jars),
                url.orElse(""),
                user.orElse(""),
                password.orElse(System.getenv().getOrDefault("CORDUROY_FROM_PASSWORD", "")));
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        try {
            return all ? moveBroker(broker) : moveQueue(broker, named.orElseThrow());
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
    }

    /** Returns the kind of the other broker. */
    private BrokerKind checkOptions() {
        Predicate<String> given = spec.commandLine().getParseResult()::hasMatchedOption;
        require(all != named.isPresent(), "name one queue, or add --all");
        require(
                named.map(DestinationArgument::isQueue).orElse(true),
                "only a queue can be named; use --all for subscriptions");
        MoveAllOptions.NAMES.forEach(name -> require(all || !given.test(name), name + " needs --all"));
        require(!all || to.isEmpty(), "--all keeps every name, and takes no --to");
        require(from.isPresent() != whole.backTo.isPresent(), "give either --from or --back-to");
        BrokerKind kind = from.or(() -> whole.backTo).orElseThrow();
        boolean fromArtemis = from.equals(Optional.of(BrokerKind.ARTEMIS));
        boolean fromClassic = from.equals(Optional.of(BrokerKind.CLASSIC));
        require(
                url.isPresent() != whole.schedulerDirectory.isPresent(),
                "give --from-url or --back-url, or else --scheduler-directory");
        require(!follow || !given.test("--wait"), "--wait does not apply to --follow, which runs until it is stopped");
        require(
                !follow || !(whole.dryRun || whole.schedulerDirectory.isPresent()),
                "--follow excludes --dry-run and --scheduler-directory");
        Stream.of("--from-max-delivery-attempts", "--shared")
                .forEach(name ->
                        require(fromArtemis || !given.test(name), name + " applies only to Artemis as the source"));
        Stream.of("--no-local", "--scheduler-directory")
                .forEach(name ->
                        require(fromClassic || !given.test(name), name + " applies only to Classic as the source"));
        require(
                kind == BrokerKind.CLASSIC || whole.managementUrl.isEmpty(),
                "--management-url applies only to Classic");
        require(
                statedAttempts
                        .filter(attempts -> attempts < 1 && attempts != -1)
                        .isEmpty(),
                "--from-max-delivery-attempts must be -1 or at least 1");
        return kind;
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new CommandFailure(ExitCode.USAGE, otherwise);
        }
    }

    private int moveBroker(ForeignBroker broker) throws InterruptedException {
        MigrateAll run = new MigrateAll(
                spec,
                whole,
                new BrokerMove.Options(whole::selects, Math.max(1, idle.ms()), ignoreDelayed, propertiesAsText));
        Optional<FollowMode> following = follow ? Optional.of(new FollowMode(err())) : Optional.empty();
        IntSupplier attempt = () -> {
            try (CorduroySide corduroy = new CorduroySide(server, transfer, whole.backTo.isPresent())) {
                Thread.currentThread().setContextClassLoader(broker.library());
                return run.run(broker, corduroy, statedAttempts, following);
            } catch (JMSException e) {
                throw new CommandFailure(ConnectionOptions.exitCode(e), String.valueOf(e.getMessage()), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CommandFailure(ExitCode.FAILED, "interrupted; run the command again to resume");
            }
        };
        return following.isPresent() ? following.get().run(attempt) : attempt.getAsInt();
    }

    private int moveQueue(ForeignBroker broker, DestinationArgument queue) throws InterruptedException {
        if (!follow) {
            return connected(broker, queue, this::moveAll);
        }
        FollowMode following = new FollowMode(err());
        return following.run(() -> connected(broker, queue, migration -> {
            if (!migration.follow(ignoreDelayed, following)) {
                err().println("the source still has messages; run the command again to move them");
            }
            printTotal(following.moved());
        }));
    }

    private interface Work {
        void run(Migration migration) throws JMSException, IOException;
    }

    private int connected(ForeignBroker broker, DestinationArgument queue, Work work) {
        String name = queue.name().name();
        boolean fromArtemis = broker.kind() == BrokerKind.ARTEMIS;
        // In Artemis' address::queue, only the queue counts.
        DestinationArgument target = to.orElseGet(() -> new DestinationArgument(
                new DestinationName(DestinationName.Kind.QUEUE, fromArtemis ? CoreNames.queueOf(name) : name)));
        return server.run(connection -> {
            Thread.currentThread().setContextClassLoader(broker.library());
            try (SourceQueue source = broker.connect(
                    "",
                    other -> fromArtemis
                            ? new ArtemisQueue(other, name, statedAttempts, hasChosenQueue, DueTimes.NONE, Map.of())
                            : new ClassicQueue(other, name))) {
                work.run(new Migration(
                        source,
                        transfer.open(connection, "migrate " + queue, target),
                        broker.address() + " " + target,
                        propertiesAsText));
            } catch (IOException | TransactionRolledBackException e) {
                throw TransferOptions.interrupted(e);
            }
            return ExitCode.OK;
        });
    }

    private void checkTarget(DestinationArgument target) {
        Optional<Map<String, String>> existing = stat(target);
        hasChosenQueue = target.hasBacklog() && existing.isPresent();
        if (!target.hasBacklog()
                && existing.filter(row -> "true".equals(row.get(DestinationSetting.STREAM.key())))
                        .isEmpty()) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--to must name a subscription, a queue or a stream that exists, because a topic discards what no subscription takes");
        }
    }

    /** On a connection of its own, because the other one needs a client ID before its first use. */
    private Optional<Map<String, String>> stat(DestinationArgument target) {
        List<Map<String, String>> rows = new ArrayList<>();
        server.run(connection -> {
            try {
                rows.add(target.stat(connection));
            } catch (JMSException e) {
                if (!ErrorCode.DESTINATION_UNKNOWN.name().equals(e.getErrorCode())) {
                    throw e;
                }
            }
            return ExitCode.OK;
        });
        return rows.stream().findFirst();
    }

    private void moveAll(Migration migration) throws JMSException, IOException {
        ProgressReporter progress = new ProgressReporter(err(), "migrated", "messages");
        boolean empty = migration.run(Math.max(1, idle.ms()), ignoreDelayed, progress::add);
        printTotal(progress.done());
        if (!empty) {
            throw new CommandFailure(
                    ExitCode.CONFLICT,
                    "the source still has messages that are scheduled, paused or held by another consumer; run the command again later");
        }
    }

    private void printTotal(long moved) {
        say("migrated " + moved + " messages");
        if (from.equals(Optional.of(BrokerKind.CLASSIC))) {
            err().println("messages in the source's scheduler are not included; see --scheduler-directory");
        }
    }
}

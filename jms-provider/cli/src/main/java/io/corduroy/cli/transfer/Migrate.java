package io.corduroy.cli.transfer;

import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.DestinationArgument;
import io.corduroy.cli.command.DurationArgument;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.output.ProgressReporter;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.url.UrlText;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.TransactionRolledBackException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code corduroy migrate}. */
@Command(
        name = "migrate",
        description =
                "Move a queue's messages from Artemis or ActiveMQ Classic. Run it again to resume after a failure.",
        footer = "  corduroy migrate orders --from artemis --from-url tcp://old:61616 --client-jar /opt/artemis/lib")
public final class Migrate extends Action.OnServer {

    @Mixin
    private final TransferOptions transfer = new TransferOptions();

    @Parameters(paramLabel = "QUEUE", description = "Name of the source queue.")
    @SuppressWarnings("NullAway.Init") // required
    private DestinationArgument queue;

    @Option(names = "--from", required = true, paramLabel = "BROKER", description = "artemis or classic.")
    @SuppressWarnings("NullAway.Init") // required
    private SourceBroker broker;

    @Option(names = "--from-url", required = true, paramLabel = "URL", description = "URL of the source broker.")
    @SuppressWarnings("NullAway.Init") // required
    private String url;

    @Option(
            names = "--client-jar",
            required = true,
            paramLabel = "PATH",
            description = "Jar, or directory of jars, with the source's javax or jakarta client; repeatable.")
    @SuppressWarnings("NullAway.Init") // required
    private List<Path> jars;

    @Option(names = "--from-user", paramLabel = "NAME", description = "User name at the source.")
    private Optional<String> user = Optional.empty();

    @Option(
            names = "--from-password",
            paramLabel = "PASSWORD",
            interactive = true,
            arity = "0..1",
            description = "Password at the source; prompts if given without a value. Default: $CORDUROY_FROM_PASSWORD.")
    private Optional<String> password = Optional.empty();

    @Option(
            names = "--to",
            paramLabel = "DESTINATION",
            description = "Destination in Corduroy. Default: the queue of the same name.")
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

    /** Whether --to names a queue that exists. */
    private boolean hasChosenQueue;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (follow && spec.commandLine().getParseResult().hasMatchedOption("--wait")) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--wait does not apply to --follow, which runs until it is stopped");
        }
        if (!queue.isQueue()) {
            throw new CommandFailure(ExitCode.USAGE, "only a queue can be migrated");
        }
        if (statedAttempts.isPresent() && broker != SourceBroker.ARTEMIS) {
            throw new CommandFailure(ExitCode.USAGE, "--from-max-delivery-attempts applies only to Artemis");
        }
        if (statedAttempts.filter(attempts -> attempts < 1 && attempts != -1).isPresent()) {
            throw new CommandFailure(ExitCode.USAGE, "--from-max-delivery-attempts must be -1 or at least 1");
        }
        for (Path jar : jars) {
            if (!Files.isReadable(jar)) {
                throw new CommandFailure(ExitCode.NOT_FOUND, "cannot read --client-jar " + jar);
            }
        }
        to.ifPresent(this::checkTarget);
        // The library stays open: the client's threads load classes after its connection is closed.
        ClientLibrary library = new ClientLibrary(jars);
        if (!follow) {
            return connected(library, this::moveAll);
        }
        FollowMode following = new FollowMode(err());
        return following.run(() -> connected(library, migration -> {
            if (!migration.follow(ignoreDelayed, following)) {
                err().println("the source still has messages; run the command again to move them");
            }
            printTotal(following.moved());
        }));
    }

    private interface Work {
        void run(Migration migration) throws JMSException, IOException;
    }

    private int connected(ClientLibrary library, Work work) {
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        try {
            return server.run(connection -> migrate(connection, library, work));
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
    }

    private int migrate(AdminConnection connection, ClientLibrary library, Work work) throws JMSException {
        Thread.currentThread().setContextClassLoader(library);
        DestinationArgument target = to.orElseGet(this::namesake);
        String secret = password.orElse(System.getenv().getOrDefault("CORDUROY_FROM_PASSWORD", ""));
        try (Connection from = broker.connect(library, url, user.orElse(""), secret)) {
            Migration migration = new Migration(
                    broker.open(from, queue.name().name(), statedAttempts, hasChosenQueue),
                    transfer.open(connection, "migrate " + queue, target),
                    UrlText.withoutPasswords(url.replaceAll("\\?[^,)]*", "")) + " " + target,
                    propertiesAsText);
            work.run(migration);
        } catch (IOException | TransactionRolledBackException e) {
            throw TransferOptions.interrupted(e);
        }
        return ExitCode.OK;
    }

    /** The queue of the source's name. In Artemis' address::queue, only the queue counts. */
    private DestinationArgument namesake() {
        String name = queue.name().name();
        int separator = broker == SourceBroker.ARTEMIS ? name.indexOf("::") : -1;
        return separator < 0
                ? queue
                : new DestinationArgument(
                        new DestinationName(DestinationName.Kind.QUEUE, name.substring(separator + 2)));
    }

    private void checkTarget(DestinationArgument target) {
        Optional<Map<String, String>> existing = stat(target);
        hasChosenQueue = target.isQueue() && existing.isPresent();
        if (!target.isQueue()
                && existing.filter(row -> "true".equals(row.get(DestinationSetting.STREAM.key())))
                        .isEmpty()) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--to must name a queue or a stream that exists, because a topic discards what no subscription takes");
        }
    }

    /** On a connection of its own, because the other one needs a client ID before its first use. */
    private Optional<Map<String, String>> stat(DestinationArgument target) {
        List<Map<String, String>> rows = new ArrayList<>();
        server.run(connection -> {
            try {
                rows.addAll(connection.administer(
                        target.isQueue() ? AdminVerb.QUEUE_STAT : AdminVerb.TOPIC_STAT,
                        Map.of(AdminArgument.NAME.key(), target.name().name())));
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
        if (broker == SourceBroker.CLASSIC) {
            err().println(
                            "messages in the source's scheduler are not included; run the command again when they are due");
        }
    }
}

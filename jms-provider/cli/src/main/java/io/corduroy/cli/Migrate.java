package io.corduroy.cli;

import io.corduroy.cli.transfer.ClientLibrary;
import io.corduroy.cli.transfer.Migration;
import io.corduroy.cli.transfer.SourceBroker;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.url.UrlText;
import io.corduroy.server.text.Printable;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.TransactionRolledBackException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
final class Migrate extends Action.OnServer {

    @Mixin
    private final TransferOptions transfer = new TransferOptions();

    @Parameters(
            paramLabel = "QUEUE",
            converter = DestinationArgument.Converter.class,
            description = "Name of the source queue.")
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
            converter = DestinationArgument.Converter.class,
            description = "Destination in Corduroy. Default: the queue of the same name.")
    private Optional<DestinationArgument> to = Optional.empty();

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = DurationArgument.Converter.class,
            defaultValue = "3s",
            description = "Stop when no message arrives for this long. Default: ${DEFAULT-VALUE}.")
    @SuppressWarnings("NullAway.Init") // required
    private DurationArgument idle;

    @Option(
            names = "--follow",
            description =
                    "Keep moving new messages, and reconnect to either broker, until stopped with Ctrl-C or SIGTERM.")
    private boolean follow;

    @Option(names = "--ignore-delayed", description = "Resume even though the Artemis queue has delayed messages.")
    private boolean ignoreDelayed;

    @Option(
            names = "--from-max-delivery-attempts",
            paramLabel = "N",
            description =
                    "The max-delivery-attempts of the Artemis address; -1 is unlimited. Required, and used, only if the source does not report it.")
    private Optional<Integer> statedAttempts = Optional.empty();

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
        // The library stays open: the client's threads load classes after its connection is closed.
        ClientLibrary library = new ClientLibrary(jars);
        if (!follow) {
            return connected(library, this::moveAll);
        }
        Following following = new Following(spec.commandLine().getErr());
        return following.run(() -> connected(library, migration -> {
            if (!migration.follow(ignoreDelayed, following)) {
                spec.commandLine()
                        .getErr()
                        .println("the source still has messages; run the command again to move them");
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
        PrintWriter err = spec.commandLine().getErr();
        DestinationArgument target = to.orElse(queue);
        String secret = password.orElse(System.getenv().getOrDefault("CORDUROY_FROM_PASSWORD", ""));
        try (Connection from = broker.connect(library, url, user.orElse(""), secret)) {
            Migration migration = new Migration(
                    broker.open(from, queue.name().name(), statedAttempts),
                    transfer.open(connection, "migrate " + queue, target),
                    UrlText.withoutPasswords(url.replaceAll("\\?[^,)]*", "")) + " " + target,
                    warning -> err.println(Printable.line(warning)));
            work.run(migration);
        } catch (IOException | TransactionRolledBackException e) {
            throw TransferOptions.interrupted(e);
        }
        return ExitCode.OK;
    }

    private void moveAll(Migration migration) throws JMSException, IOException {
        Progress progress = new Progress(spec.commandLine().getErr(), "migrated", "messages");
        boolean empty = migration.run(Math.max(1, idle.ms()), ignoreDelayed, progress::add);
        printTotal(progress.done());
        if (!empty) {
            throw new CommandFailure(
                    ExitCode.CONFLICT,
                    "the source still has messages that are scheduled, paused or held by another consumer; run the command again later");
        }
    }

    private void printTotal(long moved) {
        spec.commandLine().getOut().println("migrated " + moved + " messages");
        spec.commandLine().getOut().flush();
        if (broker == SourceBroker.CLASSIC) {
            spec.commandLine()
                    .getErr()
                    .println(
                            "messages in the source's scheduler are not included; run the command again when they are due");
        }
    }
}

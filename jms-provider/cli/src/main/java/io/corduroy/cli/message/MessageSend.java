package io.corduroy.cli.message;

import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.CountConverter;
import io.corduroy.cli.command.DestinationArgument;
import io.corduroy.cli.command.DurationArgument;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.command.FileArgument;
import io.corduroy.cli.output.ProgressReporter;
import io.corduroy.client.message.CorduroyBytesMessage;
import io.corduroy.server.text.TextLines;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code corduroy message send}. */
@Command(
        name = "send",
        description = "Send messages and wait until the server has confirmed them.",
        footer = {
            "  corduroy message send orders --text hello",
            "  corduroy message send orders --text load --count 10000",
            "  corduroy message send topic:news --file picture.png --property kind=photo",
            "  journalctl -f | corduroy message send logs --lines"
        })
final class MessageSend extends Action.OnServer {

    private static final int BATCH = 500;
    private static final long READ_WHOLE_BYTES = 1 << 20;

    @Parameters(paramLabel = "DESTINATION", description = DestinationArgument.HELP)
    @SuppressWarnings("NullAway.Init") // required
    private DestinationArgument destination;

    @ArgGroup(multiplicity = "1")
    @SuppressWarnings("NullAway.Init") // required
    private Body body;

    /** The mutually exclusive sources of the body. */
    static final class Body {
        @Option(names = "--text", paramLabel = "TEXT", description = "Send a TextMessage.")
        private Optional<String> text = Optional.empty();

        @Option(
                names = "--file",
                paramLabel = "FILE",
                description = "Send a file as a BytesMessage; - is standard input.")
        private Optional<Path> file = Optional.empty();

        @Option(names = "--lines", description = "Send each line of standard input (UTF-8) as a TextMessage.")
        private boolean lines;
    }

    @Option(
            names = "--count",
            converter = CountConverter.class,
            paramLabel = "N",
            description = "Number of times to send --text or --file. Default: ${DEFAULT-VALUE}.",
            defaultValue = "1")
    private int count;

    @Option(
            names = "--property",
            paramLabel = "NAME[:TYPE]=VALUE",
            converter = PropertyArgument.Converter.class,
            description =
                    "Message property; repeatable. Without TYPE, true and false are booleans, integers without leading zeros"
                            + " are longs, and other values are strings. Types: " + PropertyArgument.TYPES + ".")
    private List<PropertyArgument> properties = new ArrayList<>();

    @Option(names = "--type", paramLabel = "TYPE", description = "JMSType.")
    private Optional<String> type = Optional.empty();

    @Option(names = "--correlation-id", paramLabel = "ID", description = "JMSCorrelationID.")
    private Optional<String> correlationId = Optional.empty();

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description = "JMSXGroupID. Messages of one group are delivered in order.")
    private Optional<String> group = Optional.empty();

    @Option(
            names = "--priority",
            paramLabel = "0-9",
            description = "JMSPriority. Default: ${DEFAULT-VALUE}.",
            defaultValue = "4")
    private int priority;

    @Option(names = "--ttl", paramLabel = "TIME", description = "Time to live, such as 10m. Default: unlimited.")
    private DurationArgument timeToLive = DurationArgument.ZERO;

    @Option(names = "--delay", paramLabel = "TIME", description = "Delivery delay, such as 30s.")
    private DurationArgument delay = DurationArgument.ZERO;

    @Option(names = "--non-persistent", description = "Send as NON_PERSISTENT: lost on restart or failover.")
    private boolean nonPersistent;

    @Override
    public Integer call() {
        if (priority < 0 || priority > 9) {
            throw usageError("--priority is " + priority + "; allowed: 0 to 9");
        }
        if (body.file.isEmpty()) {
            return server.run(connection -> send(connection, null));
        }
        return FileArgument.withInput(body.file.get(), file -> {
            if (Files.notExists(file)) {
                throw new CommandFailure(ExitCode.NOT_FOUND, file + " cannot be read: it does not exist");
            }
            return server.run(connection -> send(connection, file));
        });
    }

    private int send(Connection connection, @Nullable Path file) throws JMSException {
        try (Session session = connection.createSession(Session.SESSION_TRANSACTED);
                MessageProducer producer = session.createProducer(destination.in(session))) {
            producer.setPriority(priority);
            producer.setTimeToLive(timeToLive.ms());
            producer.setDeliveryDelay(delay.ms());
            producer.setDeliveryMode(nonPersistent ? DeliveryMode.NON_PERSISTENT : DeliveryMode.PERSISTENT);
            ProgressReporter progress = new ProgressReporter(err(), "sent", "messages");
            if (body.lines) {
                sendLines(session, producer, progress);
            } else if (file != null) {
                for (int i = 0; i < count; i++) {
                    sendFile(session, producer, file);
                    commitIfDue(session, progress, 1);
                }
            } else {
                Message message = withHeaders(session.createTextMessage(body.text.orElse("")));
                for (int i = 0; i < count; i++) {
                    producer.send(message);
                    commitIfDue(session, progress, 1);
                }
            }
            session.commit();
            progress.end();
            return ExitCode.OK;
        }
    }

    private void sendLines(Session session, MessageProducer producer, ProgressReporter progress) throws JMSException {
        try {
            TextLines in = new TextLines(System.in, "standard input");
            for (Optional<String> line = in.next(); line.isPresent(); line = in.next()) {
                producer.send(withHeaders(session.createTextMessage(line.get())));
                // Batch while input is waiting; otherwise commit now, so that a slow source is not delayed.
                commitIfDue(session, progress, in.ready() ? 1 : BATCH);
            }
        } catch (IOException e) {
            session.commit(); // the user can then resume exactly at the line that failed
            throw new CommandFailure(
                    ExitCode.FAILED, e.getMessage() + " (lines sent before it: " + progress.done() + ")", e);
        }
    }

    private static void commitIfDue(Session session, ProgressReporter progress, int weight) throws JMSException {
        if (progress.add(1) % BATCH == 0 || weight == BATCH) {
            session.commit();
        }
    }

    /** A small file is read whole, a larger one while it is sent. */
    private void sendFile(Session session, MessageProducer producer, Path file) throws JMSException {
        BytesMessage bytes = session.createBytesMessage();
        try (InputStream in = Files.newInputStream(file)) {
            if (Files.size(file) <= READ_WHOLE_BYTES) {
                bytes.writeBytes(in.readAllBytes());
            } else {
                bytes.setObjectProperty(CorduroyBytesMessage.INPUT_STREAM, in);
            }
            producer.send(withHeaders(bytes));
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.USAGE, file + " cannot be read: " + e, e);
        }
    }

    private Message withHeaders(Message message) throws JMSException {
        for (PropertyArgument property : properties) {
            try {
                message.setObjectProperty(property.name(), property.value());
            } catch (JMSException | IllegalArgumentException e) {
                throw new CommandFailure(ExitCode.USAGE, "--property: " + e.getMessage(), e);
            }
        }
        if (group.isPresent()) {
            message.setStringProperty("JMSXGroupID", group.get());
        }
        if (type.isPresent()) {
            message.setJMSType(type.get());
        }
        if (correlationId.isPresent()) {
            message.setJMSCorrelationID(correlationId.get());
        }
        return message;
    }
}

package io.corduroy.cli.message;

import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.CountConverter;
import io.corduroy.cli.command.DestinationArgument;
import io.corduroy.cli.command.DurationArgument;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.command.FileArgument;
import io.corduroy.cli.output.JsonRows;
import io.corduroy.cli.output.OutputOption;
import io.corduroy.cli.output.ProgressReporter;
import io.corduroy.cli.output.StandardOutput;
import io.corduroy.cli.output.Terminal;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.session.CorduroySession;
import io.corduroy.server.text.Printable;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code corduroy message consume}. */
@Command(
        name = "consume",
        description = {
            "Consume and print messages.",
            "Each message is acknowledged only after it has been written completely and, on Linux, read from the pipe.",
            "Stops after --count messages, or when none arrives within --wait."
        },
        footer = {
            "  corduroy message consume orders --count 1",
            "  corduroy message consume orders --body-only > orders.txt",
            "  corduroy message consume pictures --output-file picture.png",
            "  corduroy message consume topic:news --subscription archive --client-id ops --wait 1h"
        })
final class MessageConsume extends Action.OnServer {

    /** A failure repeats a batch and raises its delivery counts, so a batch is small beside what has been written. */
    private static final int WRITTEN_PER_BATCHED = 100;

    private static final int MAX_BATCH = 1_000;
    private static final boolean INTERACTIVE = Terminal.console().isPresent();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Parameters(paramLabel = "DESTINATION", description = DestinationArgument.HELP)
    @SuppressWarnings("NullAway.Init") // required
    private DestinationArgument destination;

    @Option(
            names = "--count",
            converter = CountConverter.class,
            paramLabel = "N",
            description = "Maximum number of messages. Default: unlimited.",
            defaultValue = "" + Integer.MAX_VALUE,
            showDefaultValue = picocli.CommandLine.Help.Visibility.NEVER)
    private int count;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description = "How long to wait for the next message. Default: ${DEFAULT-VALUE}.",
            defaultValue = "1s")
    private DurationArgument wait = DurationArgument.ZERO;

    @Option(names = "--selector", paramLabel = "SELECTOR", description = "Only messages that match this JMS selector.")
    private Optional<String> selector = Optional.empty();

    @Option(
            names = "--subscription",
            paramLabel = "NAME",
            description = "Durable subscription of the topic; created if missing.")
    private Optional<String> subscription = Optional.empty();

    @Option(names = "--client-id", paramLabel = "ID", description = "Client ID of the subscription.")
    private Optional<String> clientId = Optional.empty();

    @Option(names = "--body-only", description = "Print only each body, followed by a newline.")
    private boolean bodyOnly;

    @Option(
            names = "--output-file",
            paramLabel = "FILE",
            description =
                    "Consume one text or bytes message; write its body to FILE and fsync it. - is standard output.")
    private Optional<Path> outputFile = Optional.empty();

    @Override
    public Integer call() {
        if (subscription.isPresent() && destination.isQueue()) {
            throw usageError("--subscription requires a topic: write topic:NAME");
        }
        return server.run(this::consume);
    }

    @SuppressWarnings("try")
    private int consume(Connection connection) throws JMSException {
        if (clientId.isPresent()) {
            connection.setClientID(clientId.get());
        }
        connection.start();
        int limit = outputFile.isPresent() ? Math.min(1, count) : count;
        ProgressReporter progress = new ProgressReporter(err(), "consumed", "messages");
        // In this mode, closing the consumer returns an unwritten batch without dead-lettering any of it.
        try (CloseOnSignal unused = new CloseOnSignal(connection);
                CorduroySession session =
                        (CorduroySession) connection.createSession(CorduroyConnectionFactory.INDIVIDUAL_ACKNOWLEDGE);
                MessageConsumer consumer = consumer(session)) {
            while (progress.done() < limit) {
                Message first = wait.ms() == 0 ? consumer.receiveNoWait() : consumer.receive(wait.ms());
                if (first == null) {
                    break;
                }
                long size = Math.min(progress.done() / WRITTEN_PER_BATCHED, MAX_BATCH);
                int written = writeBatch(consumer, first, Math.min(size, limit - progress.done()));
                session.acknowledge();
                progress.add(written);
            }
        }
        progress.end();
        return ExitCode.OK;
    }

    /**
     * Writes a message, and as many of those waiting behind it as make a batch of that size.
     *
     * <p>A reader such as {@code head} takes all that a pipe holds, and discards what follows its last line. So the
     * last message is written only after the others were read: a reader that takes it has come back for more.
     *
     * @return the number of messages
     */
    private int writeBatch(MessageConsumer consumer, Message first, long size) throws JMSException {
        Message last = first;
        int received = 1;
        for (; received < size; received++) {
            Message next = consumer.receiveNoWait();
            if (next == null) {
                break;
            }
            write(last, out(), output.isJson(), bodyOnly);
            last = next;
        }
        awaitWritten(first);
        if (outputFile.isPresent()) {
            BodyFile.write(last, outputFile.get());
        } else {
            write(last, out(), output.isJson(), bodyOnly);
        }
        awaitWritten(first);
        return received;
    }

    /** Prints a line of JSON, or a header line and the body. It avoids {@code println}, which flushes. */
    static void write(Message message, PrintWriter out, boolean json, boolean bodyOnly) throws JMSException {
        if (json && !bodyOnly) {
            String headers = JsonRows.object(MessageRow.jsonHeaders(message));
            out.append(headers, 0, headers.length() - 1).print(", \"body\": \"");
            MessageBody.write(message, part -> out.print(JsonRows.stringPart(part)));
            out.print("\"}");
        } else {
            if (!bodyOnly) {
                out.print(Printable.line(headerLine(message)) + System.lineSeparator());
            }
            MessageBody.write(message, part -> out.print(INTERACTIVE ? Printable.lines(part) : part));
        }
        out.print(System.lineSeparator());
    }

    private void awaitWritten(Message first) throws JMSException {
        if (outputFile.isPresent() && !FileArgument.isStandard(outputFile.get())) {
            return;
        }
        PrintWriter out = out();
        // checkError flushes first
        if (out.checkError() || (out instanceof StandardOutput standard && !standard.awaitRead())) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "cannot write to standard output (closed pipe or full device); message " + first.getJMSMessageID()
                            + " was not acknowledged, nor was any later one");
        }
    }

    private static String headerLine(Message message) throws JMSException {
        return MessageRow.headers(message).entrySet().stream()
                .filter(cell -> !cell.getValue().equals(""))
                .map(cell -> cell.getKey() + "=" + cell.getValue())
                .collect(Collectors.joining(" ", "# ", ""));
    }

    private MessageConsumer consumer(Session session) throws JMSException {
        if (subscription.isPresent()) {
            return session.createDurableConsumer(
                    (Topic) destination.in(session), subscription.get(), selector.orElse(""), false);
        }
        return session.createConsumer(destination.in(session), selector.orElse(""));
    }
}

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

    private int consume(Connection connection) throws JMSException {
        if (clientId.isPresent()) {
            connection.setClientID(clientId.get());
        }
        connection.start();
        PrintWriter out = out();
        ProgressReporter progress = new ProgressReporter(err(), "consumed", "messages");
        try (Session session = connection.createSession(Session.CLIENT_ACKNOWLEDGE);
                MessageConsumer consumer = consumer(session)) {
            while (progress.done() < (outputFile.isPresent() ? Math.min(1, count) : count)) {
                Message message = wait.ms() == 0 ? consumer.receiveNoWait() : consumer.receive(wait.ms());
                if (message == null) {
                    break;
                }
                if (outputFile.isPresent()) {
                    BodyFile.write(message, outputFile.get());
                } else {
                    write(message, out, output.isJson(), bodyOnly);
                }
                awaitWritten(message, out);
                message.acknowledge();
                progress.add(1);
            }
        }
        progress.end();
        return ExitCode.OK;
    }

    /** Prints a line of JSON, or a header line and the body. Returns only if all of it was written. */
    static void write(Message message, PrintWriter out, boolean json, boolean bodyOnly) throws JMSException {
        if (json && !bodyOnly) {
            String headers = JsonRows.object(MessageRow.jsonHeaders(message));
            out.append(headers, 0, headers.length() - 1).print(", \"body\": \"");
            MessageBody.write(message, part -> out.print(JsonRows.stringPart(part)));
            out.println("\"}");
        } else {
            if (!bodyOnly) {
                out.println(Printable.line(headerLine(message)));
            }
            boolean interactive = Terminal.console().isPresent();
            MessageBody.write(message, part -> out.print(interactive ? Printable.lines(part) : part));
            out.println();
        }
    }

    private void awaitWritten(Message message, PrintWriter out) throws JMSException {
        if (outputFile.isPresent() && !FileArgument.isStandard(outputFile.get())) {
            return;
        }
        // checkError flushes first
        if (out.checkError() || (out instanceof StandardOutput standard && !standard.awaitRead())) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "cannot write to standard output (closed pipe or full device); message " + message.getJMSMessageID()
                            + " was not acknowledged");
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

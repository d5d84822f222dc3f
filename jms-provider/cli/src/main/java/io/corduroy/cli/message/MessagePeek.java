package io.corduroy.cli.message;

import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CountConverter;
import io.corduroy.cli.command.DestinationArgument;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.output.OutputOption;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.message.BrowsedMessages;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code corduroy message peek}. */
@Command(
        name = "peek",
        description =
                "Browse messages without consuming them. The column deliveries is the JMSXDeliveryCount of the next"
                        + " delivery, so it is 1 for a new message. The address names a message in --messages of purge, move, retry and deliver.",
        footer = {
            "  corduroy message peek orders",
            "  corduroy message peek DLQ --count 1 --output json",
            "  corduroy message peek orders --selector \"country = 'NZ'\"",
            "  corduroy message peek subscription:news/billing/invoices",
            "  corduroy message peek topic:news --retained"
        })
public final class MessagePeek extends Action.OnServer {
    private static final String ADDRESS = "address";

    @Mixin
    private final OutputOption output = new OutputOption();

    @Parameters(paramLabel = "DESTINATION", description = DestinationArgument.HELP_WITH_SUBSCRIPTION)
    @SuppressWarnings("NullAway.Init") // required
    private DestinationArgument destination;

    @Option(
            names = "--count",
            converter = CountConverter.class,
            paramLabel = "N",
            description = "Maximum number of messages. Default: ${DEFAULT-VALUE}.",
            defaultValue = "10")
    private int count;

    @Option(names = "--selector", paramLabel = "SELECTOR", description = "Only messages that match this JMS selector.")
    private Optional<String> selector = Optional.empty();

    @Option(
            names = "--retained",
            description =
                    "Include in-flight messages and consumed ones that are retained (retention-time, retention-size).")
    private boolean retained;

    @Option(names = "--delayed", description = "Only the delayed messages, with their due times.")
    private boolean delayed;

    @Override
    public Integer call() {
        if (delayed && (retained || !destination.hasBacklog())) {
            throw usageError("--delayed needs a queue or subscription, and excludes --retained");
        }
        if (retained && destination.subscription().isPresent()) {
            throw usageError("a subscription retains nothing; use --retained on its topic");
        }
        if (!destination.hasBacklog() && !retained) {
            throw usageError("a topic can be browsed only with --retained");
        }
        return server.read(this::peek);
    }

    private int peek(AdminConnection connection) throws JMSException {
        // Fails if the destination does not exist; a browser would auto-create it.
        destination.stat(connection);
        connection.start();
        List<Map<String, Object>> rows = new ArrayList<>();
        try (Session session = connection.createSession(Session.AUTO_ACKNOWLEDGE)) {
            BrowsedMessages messages = (BrowsedMessages) look(connection, session);
            while (rows.size() < count && messages.hasMoreElements()) {
                String address = messages.nextAddress().toString();
                Message message = messages.nextElement();
                Map<String, Object> row = new LinkedHashMap<>();
                if (delayed) {
                    row.put(
                            "due",
                            Instant.ofEpochMilli(message.getJMSDeliveryTime()).toString());
                }
                row.putAll(MessageRow.of(message, output.isJson()));
                row.put(ADDRESS, address);
                rows.add(row);
            }
        }
        List<String> columns = new ArrayList<>(delayed ? List.of("due") : List.of());
        columns.addAll(MessageRow.COLUMNS);
        columns.add(columns.indexOf("body"), ADDRESS);
        output.print(columns, rows, spec);
        return ExitCode.OK;
    }

    /** Opens a browser, which closes with the session. */
    private Enumeration<?> look(AdminConnection connection, Session session) throws JMSException {
        return retained
                ? connection.browseRetained(session, destination.in(session), selector.orElse(""))
                : destination.browse(connection, session, selector.orElse(""), delayed);
    }
}

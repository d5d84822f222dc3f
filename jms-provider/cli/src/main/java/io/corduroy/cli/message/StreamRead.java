package io.corduroy.cli.message;

import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.DurationArgument;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.output.OutputOption;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.stream.StreamStart;
import io.corduroy.protocol.value.InvalidArgumentException;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code corduroy stream read}. */
@Command(
        name = "read",
        description = {
            "Print the messages of a stream without consuming them.",
            "Stops after --count messages, or when none arrives within --wait."
        },
        footer = {
            "  corduroy stream read orders --partition 2 --from 1500 --count 10",
            "  corduroy stream read orders --from latest --wait 1h"
        })
public final class StreamRead extends Action.OnServer {

    @Mixin
    private final OutputOption output = new OutputOption();

    @Parameters(paramLabel = "NAME", description = "Name of the stream.")
    private String name = "";

    @Option(
            names = "--from",
            paramLabel = "POSITION",
            description = "Where to start: " + StreamStart.ALLOWED + ". Default: earliest.")
    private String from = "earliest";

    @Option(names = "--partition", paramLabel = "N", description = "Only this stream partition, from 0.")
    private Optional<Integer> partition = Optional.empty();

    @Option(names = "--count", paramLabel = "N", description = "Maximum number of messages. Default: unlimited.")
    private long count = Long.MAX_VALUE;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description = "How long to wait for the next message. Default: ${DEFAULT-VALUE}.",
            defaultValue = "1s")
    private DurationArgument wait = DurationArgument.ZERO;

    @Option(names = "--selector", paramLabel = "SELECTOR", description = "Only messages that match this JMS selector.")
    private String selector = "";

    @Option(names = "--body-only", description = "Print only each body, followed by a newline.")
    private boolean bodyOnly;

    @Override
    public Integer call() {
        try {
            StreamStart.parse(from);
        } catch (InvalidArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
        if (count < 1) {
            throw usageError("--count must be at least 1");
        }
        return server.read(connection -> {
            // A consumer would create a topic of a mistyped name.
            connection.administer(AdminVerb.STREAM_OFFSETS, Map.of(AdminArgument.NAME.key(), name));
            return read(connection);
        });
    }

    private int read(Connection connection) throws JMSException {
        String topic = name + "?" + StreamStart.OPTION + "=" + from
                + partition
                        .map(number -> "&" + StreamStart.PARTITION_OPTION + "=" + number)
                        .orElse("");
        connection.start();
        try (Session session = connection.createSession();
                MessageConsumer consumer = session.createConsumer(session.createTopic(topic), selector)) {
            for (long read = 0; read < count; read++) {
                Message message = wait.ms() == 0 ? consumer.receiveNoWait() : consumer.receive(wait.ms());
                if (message == null) {
                    break;
                }
                MessageConsume.write(message, out(), output.isJson(), bodyOnly);
                if (out().checkError()) {
                    throw new CommandFailure(
                            ExitCode.FAILED, "cannot write to standard output (closed pipe or full device)");
                }
            }
        }
        return ExitCode.OK;
    }
}

package io.corduroy.cli.message;

import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.DestinationArgument;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.command.FileArgument;
import io.corduroy.cli.output.ProgressReporter;
import io.corduroy.cli.transfer.ExportWriter;
import io.corduroy.cli.transfer.MessageCapture;
import io.corduroy.cli.transfer.PortableMessage;
import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.routing.TopicPattern;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code corduroy message export}. */
@Command(
        name = "export",
        description = "Copy the messages of a queue or subscription to a file without consuming them.",
        footer = "  corduroy message export orders orders.jsonl")
final class MessageExport extends Action.OnServer {

    @Parameters(
            index = "0",
            paramLabel = "QUEUE",
            description = "Name of the queue, or " + SubscriptionAddress.FORM + ".")
    @SuppressWarnings("NullAway.Init") // required
    private DestinationArgument queue;

    @Parameters(
            index = "1",
            paramLabel = "FILE",
            description = "File to create; it must not exist. - is standard output.")
    @SuppressWarnings("NullAway.Init") // required
    private Path file;

    @Option(names = "--selector", paramLabel = "SELECTOR", description = "Only messages that match this JMS selector.")
    private Optional<String> selector = Optional.empty();

    @Option(names = "--available-only", description = "Leave out delayed and in-flight messages.")
    private boolean availableOnly;

    @Option(names = "--delayed", description = "Only the delayed messages.")
    private boolean delayedOnly;

    @Override
    public Integer call() {
        if (!queue.hasBacklog()) {
            throw new CommandFailure(ExitCode.USAGE, "only a queue or subscription can be exported");
        }
        if (delayedOnly && availableOnly) {
            throw new CommandFailure(ExitCode.USAGE, "--delayed and --available-only exclude each other");
        }
        if (!FileArgument.isStandard(file) && Files.exists(file)) {
            throw new CommandFailure(ExitCode.CONFLICT, file + " already exists");
        }
        return server.read(connection -> {
            try {
                export(connection);
                return ExitCode.OK;
            } catch (IOException | JMSRuntimeException e) {
                throw new CommandFailure(ExitCode.FAILED, "cannot export to " + file + ": " + e, e);
            }
        });
    }

    private void export(AdminConnection connection) throws JMSException, IOException {
        if (FileArgument.isStandard(file)) {
            long count = write(connection, FileArgument.standardOutput());
            err().println("exported " + count + " messages");
            return;
        }
        Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
        if (!Files.isDirectory(directory)) {
            throw new CommandFailure(ExitCode.NOT_FOUND, directory + ": no such directory");
        }
        Path partial = Files.createTempFile(directory, "export-", ".partial");
        try {
            long count;
            try (FileOutputStream out = new FileOutputStream(partial.toFile())) {
                count = write(connection, out);
                out.getFD().sync();
            }
            Files.move(partial, file);
            if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                try (FileChannel entries = FileChannel.open(directory)) {
                    entries.force(true);
                }
            }
            out().println("exported " + count + " messages");
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** Writes the end line only if the export is complete, so that an import refuses the output of a failed one. */
    private long write(AdminConnection connection, OutputStream out) throws JMSException, IOException {
        Depth before = depth(connection);
        boolean withDelayed = delayedOnly || (!availableOnly && before.delayed() > 0);
        requireComplete(before.inFlight());
        ProgressReporter progress = new ProgressReporter(err(), "exported", "messages");
        ExportWriter writer = new ExportWriter(out);
        connection.start();
        try (Session session = connection.createSession()) {
            // Opened first, so that a message which becomes due meanwhile is not exported twice.
            Enumeration<?> available = delayedOnly
                    ? Collections.emptyEnumeration()
                    : queue.browse(connection, session, selector.orElse(""), false);
            if (withDelayed) {
                copy(queue.browse(connection, session, selector.orElse(""), true), true, writer, progress);
            }
            copy(available, false, writer, progress);
        }
        Depth after = depth(connection);
        long missed = selector.isPresent() ? 0 : Math.min(before.messages(), after.messages()) - progress.done();
        long leftOut = Math.max(missed, Math.max(unavailable(before), unavailable(after)));
        requireComplete(leftOut);
        if (withDelayed && !delayedOnly) {
            // A message whose delay ends between the two browsers can be in neither or in both. With a selector no
            // total shows that.
            requireComplete(
                    selector.isPresent()
                            ? after.undelayed() - before.undelayed()
                            : progress.done() - Math.max(before.messages(), after.messages()));
        }
        writer.finish();
        if (leftOut > 0 && availableOnly) {
            err().println("left out " + leftOut + " delayed or in-flight messages");
        }
        return progress.done();
    }

    private void copy(Enumeration<?> messages, boolean delayed, ExportWriter writer, ProgressReporter progress)
            throws JMSException, IOException {
        while (messages.hasMoreElements()) {
            Message next = (Message) messages.nextElement();
            try (PortableMessage message = delayed ? MessageCapture.ofDelayed(next) : MessageCapture.ofCorduroy(next)) {
                if (TopicPattern.isWildcardTopic(queue.name())) {
                    message.keepTopic();
                }
                writer.write(message);
            }
            progress.add(1);
        }
    }

    private long unavailable(Depth depth) {
        return depth.inFlight() + (availableOnly ? depth.delayed() : 0);
    }

    private void requireComplete(long leftOut) {
        if (leftOut > 0 && !availableOnly && !delayedOnly) {
            throw new CommandFailure(
                    ExitCode.CONFLICT,
                    queue + " has " + leftOut
                            + " messages that are in flight or have just arrived or become due, which cannot be exported; stop its clients and try again, use \"corduroy backup\", or add --available-only");
        }
    }

    private record Depth(long messages, long delayed, long inFlight) {
        long undelayed() {
            return messages - delayed;
        }
    }

    private Depth depth(AdminConnection connection) throws JMSException {
        Map<String, String> row = queue.stat(connection);
        return new Depth(
                Long.parseLong(row.get("messages")),
                Long.parseLong(row.get("delayed")),
                Long.parseLong(row.get("in-flight")));
    }
}

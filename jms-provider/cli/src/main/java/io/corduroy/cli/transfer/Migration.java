package io.corduroy.cli.transfer;

import io.corduroy.protocol.message.DuplicateDetection;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.text.Printable;
import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Moves a queue or subscription between brokers exactly once, without XA. Each batch is committed at the target together with its
 * source IDs, and then acknowledged at the source. After a crash between the two steps the source redelivers the batch,
 * and the recorded IDs identify the messages to skip.
 */
public final class Migration {
    private static final long FOLLOW_IDLE_MS = 1_000;

    /** How long a batch collects messages while following. Otherwise a steady producer's would wait until it is full. */
    private static final long FOLLOW_BATCH_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Watches and ends {@link #follow}. */
    public interface Observer {
        /** Both sides are connected and checked. */
        void onStarted();

        /** A batch is committed. The timestamp is that of its last message, or 0. */
        void onMoved(long count, long timestampMs);

        /** No message is arriving. */
        void onIdle(boolean sourceIsEmpty);

        boolean isStopped();
    }

    private final SourceQueue source;
    private final TargetQueue target;
    private final String route;
    private final boolean propertiesAsText;

    /** IDs that are stored at the target and may still be at the source. */
    private final Set<String> inDoubt = new LinkedHashSet<>();

    private long lastTimestampMs;
    private long wanted = Long.MAX_VALUE;
    private long repeated;
    private long unacknowledged;
    private long changed;

    /**
     * Prepares a run.
     *
     * @param route identifies the source broker and the target; an unfinished job must have the same
     * @param propertiesAsText whether char and byte[] properties become strings, instead of stopping the run
     */
    public Migration(SourceQueue source, TargetQueue target, String route, boolean propertiesAsText) {
        this.source = source;
        this.target = target;
        this.route =
                UUID.nameUUIDFromBytes(route.getBytes(StandardCharsets.UTF_8)).toString();
        this.propertiesAsText = propertiesAsText;
    }

    /**
     * Moves messages until none arrives for {@code idleMs}.
     *
     * @param ignoreDelayed resume even if the source has delayed messages
     * @param moved is given the size of each committed batch
     * @return whether the source is empty
     */
    public boolean run(long idleMs, boolean ignoreDelayed, LongConsumer moved) throws JMSException, IOException {
        begin(ignoreDelayed);
        boolean more = true;
        while (more) {
            more = moveBatch(idleMs, Long.MAX_VALUE, moved);
        }
        return end();
    }

    /** Like {@link #run}, but also ends after a number of messages, or when it is stopped. */
    void runAtMost(long count, long idleMs, boolean ignoreDelayed, LongConsumer moved, BooleanSupplier stopped)
            throws JMSException, IOException {
        begin(ignoreDelayed);
        wanted = count;
        boolean more = true;
        while (more && !stopped.getAsBoolean()) {
            more = moveBatch(idleMs, Long.MAX_VALUE, moved);
        }
        end();
    }

    /** How many messages it has removed from the source without sending them, because an earlier run had stored them. */
    long repeated() {
        return repeated;
    }

    /** How many of the messages that it has stored may still be at the source, because it has failed. */
    long unacknowledged() {
        return unacknowledged;
    }

    /** How many of the committed messages had a property of an application turned into text. */
    long changed() {
        return changed;
    }

    /** Like {@link #run}, but moves messages as they arrive until the observer stops it. */
    public boolean follow(boolean ignoreDelayed, Observer observer) throws JMSException, IOException {
        begin(ignoreDelayed);
        observer.onStarted();
        boolean empty = false;
        while (!observer.isStopped()) {
            if (moveBatch(FOLLOW_IDLE_MS, FOLLOW_BATCH_NS, count -> observer.onMoved(count, lastTimestampMs))) {
                empty = false;
            } else {
                empty = empty || !source.hasMessages();
                if (empty) {
                    inDoubt.clear(); // an interrupted run had acknowledged them
                }
                observer.onIdle(empty);
            }
        }
        return end();
    }

    private void begin(boolean ignoreDelayed) throws JMSException {
        if (target.progress().isEmpty()) {
            if (!ignoreDelayed) {
                source.requireSurveyed();
            }
            commit();
        } else {
            resume(ignoreDelayed);
        }
    }

    private boolean end() throws JMSException {
        boolean empty = !source.hasMessages();
        if (empty || inDoubt.isEmpty()) {
            target.finish();
        }
        return empty;
    }

    private void resume(boolean ignoreDelayed) throws JMSException {
        List<String> lines = target.progress().lines().toList();
        if (!lines.get(0).equals(route)) {
            throw new JMSException(
                    "an unfinished migration of this queue has another --from-url or --to; finish it first, or delete queue "
                            + target.progressQueue() + ", which can duplicate its last batch",
                    ErrorCode.IN_USE.name());
        }
        inDoubt.addAll(lines.subList(1, lines.size()));
        if (!ignoreDelayed) {
            source.requireReturned();
        }
    }

    private boolean moveBatch(long idleMs, long maxNs, LongConsumer moved) throws JMSException, IOException {
        Set<String> received = new HashSet<>();
        long sent = 0;
        long converted = 0;
        long startNs = System.nanoTime();
        while (wanted > 0 && !target.isFull() && (received.isEmpty() || System.nanoTime() - startNs < maxNs)) {
            Optional<SourceQueue.Received> next = source.receive(received.isEmpty() ? idleMs : Math.min(idleMs, 100));
            if (next.isEmpty()) {
                break;
            }
            try (PortableMessage message = next.get().message()) {
                String id = Printable.line(next.get().id());
                received.add(id);
                wanted--;
                lastTimestampMs = message.timestampMs;
                if (inDoubt.add(id)) {
                    converted += send(message) ? 1 : 0;
                    sent++;
                }
            }
        }
        if (received.isEmpty()) {
            return false;
        }
        commit();
        moved.accept(sent);
        changed += converted;
        unacknowledged = sent;
        source.acknowledge();
        unacknowledged = 0;
        repeated += Math.max(0, received.size() - sent);
        inDoubt.removeAll(received);
        return true;
    }

    private void commit() throws JMSException {
        target.commit(route + "\n" + String.join("\n", inDoubt));
    }

    /** Returns whether an application's property was turned into text. */
    private boolean send(PortableMessage message) throws JMSException, IOException {
        boolean converted = false;
        for (var property : message.properties.entrySet()) {
            Object value = property.getValue();
            if (value instanceof byte[] || value instanceof Character) {
                property.setValue(textOf(message, property.getKey(), value));
                converted |= !isOfBroker(property.getKey());
            }
        }
        try {
            target.send(message);
            return converted;
        } catch (IllegalArgumentException | MessageFormatException e) {
            throw message.cannotConvert(String.valueOf(e.getMessage()));
        }
    }

    /** The source broker's own properties mean nothing to a consumer. */
    private static boolean isOfBroker(String property) {
        return property.startsWith("_AMQ_") || property.startsWith("JMS_AMQP_") || property.startsWith("__HDR_");
    }

    /** JMS has no char and byte[] properties. */
    private String textOf(PortableMessage message, String name, Object value) throws IOException {
        if (!propertiesAsText && !isOfBroker(name)) {
            throw new IOException("property " + name + " of source message " + message.messageId + " is a "
                    + (value instanceof byte[] ? "byte[]" : "char")
                    + "; add --properties-as-text to store it as a string");
        }
        if (!(value instanceof byte[] bytes)) {
            return value.toString();
        }
        return name.equals(DuplicateDetection.ARTEMIS_PROPERTY)
                ? HexFormat.of().formatHex(bytes) // as the Core listener stores it, so that a resend is recognized
                : Base64.getEncoder().encodeToString(bytes);
    }
}

package io.corduroy.client.session;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.link.CloseDeadline;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.protocol.DestinationName;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The temporary destinations of a connection, which live as long as it does (Jakarta Messaging 3.1, 6.2.2). */
final class TemporaryDestinations {

    private final ConnectionCore core;
    private final String prefix;
    private final AtomicLong last = new AtomicLong();
    private final Set<DestinationName> present = ConcurrentHashMap.newKeySet();
    private volatile boolean hasDeletedQueue;

    /** A queue that exists and was not handed out. A connection keeps one once it appears to use a queue per request. */
    private final AtomicReference<@Nullable DestinationName> spare = new AtomicReference<>();

    private final AtomicBoolean spareRequested = new AtomicBoolean();
    private volatile boolean closed;

    /**
     * @param prefix the name prefix, unique to this connection
     */
    TemporaryDestinations(ConnectionCore core, String prefix) {
        this.core = core;
        this.prefix = prefix;
    }

    DestinationName create(DestinationName.Kind kind) throws JMSException {
        DestinationName ready = kind.isQueue() ? spare.getAndSet(null) : null;
        DestinationName name = ready != null ? ready : nextName(kind);
        if (ready != null) {
            spareRequested.set(false);
        }
        // For a spare this asks the broker only if it has dropped this client meanwhile.
        core.<Integer>ask((engine, completion) -> {
            engine.openDestination(name, true, completion);
            if (kind.isQueue() && hasDeletedQueue && !spareRequested.getAndSet(true)) {
                createSpare(engine, engine.partitionOf(name));
            }
        });
        present.add(name);
        return name;
    }

    private DestinationName nextName(DestinationName.Kind kind) {
        return new DestinationName(kind, prefix + last.incrementAndGet());
    }

    /** On the partition of the current queue, its record shares the fsync of that queue's reply. */
    private void createSpare(ClientEngine engine, int partition) {
        DestinationName name = Stream.generate(() -> nextName(DestinationName.Kind.TEMPORARY_QUEUE))
                .filter(each -> engine.partitionOf(each) == partition)
                .findFirst()
                .orElseThrow();
        engine.createSpare(
                name,
                Completion.of(
                        opened -> {
                            spare.set(name);
                            if (closed) {
                                deleteSpare();
                            }
                        },
                        failure -> {
                            engine.forgetDestination(name);
                            spareRequested.set(false);
                        }));
    }

    private void deleteSpare() {
        DestinationName name = spare.getAndSet(null);
        if (name != null) {
            core.post(engine -> engine.deleteTemporary(name, Completion.ignored()));
        }
    }

    /** Whether this connection has created the destination and not deleted it. */
    boolean has(DestinationName name) {
        return present.contains(name);
    }

    void requireConsumable(DestinationName name) throws InvalidDestinationException {
        if (!name.name().startsWith(prefix)) {
            throw new InvalidDestinationException(
                    "only the connection that has created " + name + " can consume from it (6.2.2)");
        }
        if (!has(name)) {
            throw new InvalidDestinationException(name + " has been deleted");
        }
    }

    void delete(DestinationName name) throws JMSException {
        requireConsumable(name);
        core.<Nothing>ask((engine, completion) -> engine.deleteTemporary(name, completion));
        present.remove(name);
        if (name.kind().isQueue()) {
            hasDeletedQueue = true;
        }
    }

    /**
     * Deletes them before close() returns (6.2.2). If the deadline passes, the broker deletes them when the link ends.
     */
    void deleteAll(CloseDeadline deadline) {
        closed = true;
        deleteSpare();
        for (DestinationName each : present) {
            try {
                core.askToClose(deadline, (engine, completion) -> engine.deleteTemporary(each, completion));
            } catch (JMSException e) {
                // it is gone already, or the broker deletes it when the link ends
            }
        }
    }
}

package io.corduroy.client.session;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.link.CloseDeadline;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The temporary destinations of a connection, which live as long as it does (Jakarta Messaging 3.1, 6.2.2). */
final class TemporaryDestinations {

    private final ConnectionCore core;
    private final String prefix;
    private final AtomicInteger last = new AtomicInteger();
    private final Set<DestinationName> present = ConcurrentHashMap.newKeySet();

    /**
     * @param prefix the name prefix, unique to this connection
     */
    TemporaryDestinations(ConnectionCore core, String prefix) {
        this.core = core;
        this.prefix = prefix;
    }

    DestinationName create(DestinationName.Kind kind) throws JMSException {
        DestinationName name = new DestinationName(kind, prefix + last.incrementAndGet());
        core.<Integer>ask((engine, completion) -> engine.openDestination(name, true, completion));
        present.add(name);
        return name;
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

    /** Retries if the response is lost. That is safe because the name is never reused. */
    void delete(DestinationName name) throws JMSException {
        boolean maybeDone = false;
        while (true) {
            try {
                core.<List<Map<String, String>>>ask((engine, completion) -> delete(engine, name, completion));
                break;
            } catch (InvalidDestinationException e) {
                if (maybeDone) {
                    break;
                }
                throw e;
            } catch (JMSException e) {
                if (!JmsExceptions.isOutcomeUnknown(e)) {
                    throw e;
                }
                maybeDone = true;
            }
        }
        present.remove(name);
    }

    private static void delete(
            ClientEngine engine, DestinationName name, Completion<List<Map<String, String>>> completion) {
        AdminVerb verb = name.kind().isQueue() ? AdminVerb.QUEUE_DELETE : AdminVerb.TOPIC_DELETE;
        int partition = engine.partitionOf(name);
        engine.forgetDestination(name);
        engine.admin(partition, verb.key(), Map.of("name", name.name(), "force", "true"), completion);
    }

    /**
     * Deletes them before close() returns (6.2.2). If the deadline passes, the broker deletes them when the link ends.
     */
    void deleteAll(CloseDeadline deadline) {
        for (DestinationName each : present) {
            try {
                core.<List<Map<String, String>>>askQuietly(
                        deadline.remainingMs(), (engine, completion) -> delete(engine, each, completion));
            } catch (JMSException e) {
                // it is gone already, or the broker deletes it when the link ends
            }
        }
    }
}

package io.corduroy.simulation.script;

import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.ProducerIdentity;
import io.corduroy.client.engine.Route;
import io.corduroy.client.engine.SendCompletion;
import io.corduroy.client.engine.SendRequest;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.message.DuplicateDetection;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.simulation.history.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** The sending session of a scripted connection. */
public final class Publisher {
    public final ScriptedConnection connection;

    /** The delivery delay of later sends. */
    public long delayMs;

    private final Map<DestinationName, Route> routes = new HashMap<>();
    private final Map<Integer, Long> sequences = new HashMap<>();

    public Publisher(ScriptedConnection connection) {
        this.connection = connection;
    }

    /** Finds out where the destinations are, each until it succeeds. */
    public void resolve(List<DestinationName> names, Runnable next) {
        resolve(names, false, next);
    }

    /** The same, and may create them now and at each later send. */
    public void resolve(List<DestinationName> names, boolean create, Runnable next) {
        if (routes.size() == names.size()) {
            next.run();
            return;
        }
        DestinationName name = names.get(routes.size());
        connection.engine.route(
                ScriptedConnection.SESSION,
                name,
                create,
                connection.then(
                        route -> {
                            routes.put(name, route);
                            resolve(names, create, next);
                        },
                        failure -> resolve(names, create, next)));
    }

    /** The partition that a resolved destination is on. */
    public int partitionOf(DestinationName name) {
        return targetOf(name).partition();
    }

    private Route.Target targetOf(DestinationName name) {
        return Objects.requireNonNull(routes.get(name)).targetFor(name, "");
    }

    /** Sends to a resolved destination; {@code ended} gets the failure, if any, and must not call the engine. */
    public void send(MessageModel.Message message, boolean transacted, Consumer<Optional<Failure>> ended) {
        send(
                message.destination,
                message.persistent,
                transacted,
                new MessageFields().property("number", message.number),
                ended);
    }

    /** Sends in a transaction, with a duplicate ID. */
    public void sendOnce(MessageModel.Message message, String duplicateId, Consumer<Optional<Failure>> ended) {
        MessageFields fields = new MessageFields()
                .property("number", message.number)
                .property(DuplicateDetection.PROPERTY, duplicateId);
        send(message.destination, message.persistent, true, fields, ended);
    }

    /** Sends outside a transaction, with a property that takes up space. */
    public void sendPadded(MessageModel.Message message, String padding, Consumer<Optional<Failure>> ended) {
        send(
                message.destination,
                message.persistent,
                false,
                new MessageFields().property("number", message.number).property("padding", padding),
                ended);
    }

    /** Sends a message of a group by a route that the caller keeps. */
    public void sendInGroup(
            Route route,
            String groupId,
            MessageModel.Message message,
            boolean transacted,
            Consumer<Optional<Failure>> ended) {
        MessageFields fields = new MessageFields().groupId(groupId).property("number", message.number);
        send(route.targetFor(message.destination, groupId), groupId, message.persistent, transacted, fields, ended);
    }

    /** Sends a persistent message that no model follows. */
    public void sendEmpty(DestinationName destination, Consumer<Optional<Failure>> ended) {
        send(destination, true, false, new MessageFields(), ended);
    }

    private void send(
            DestinationName destination,
            boolean persistent,
            boolean transacted,
            MessageFields fields,
            Consumer<Optional<Failure>> ended) {
        send(targetOf(destination), "", persistent, transacted, fields, ended);
    }

    /** Sends a persistent message with a key to one partition of a resolved stream. */
    public void sendToQueuePartition(
            DestinationName stream,
            int queuePartition,
            String key,
            boolean transacted,
            MessageFields fields,
            Consumer<Optional<Failure>> ended) {
        send(
                Objects.requireNonNull(routes.get(stream)).targetOf(stream, queuePartition),
                key,
                true,
                transacted,
                fields,
                ended);
    }

    private void send(
            Route.Target target,
            String groupId,
            boolean persistent,
            boolean transacted,
            MessageFields fields,
            Consumer<Optional<Failure>> ended) {
        connection.engine.send(
                new SendRequest(
                        ScriptedConnection.SESSION,
                        target.destination(),
                        target.partition(),
                        sequences.merge(target.partition(), 1L, Long::sum),
                        transacted,
                        persistent,
                        4,
                        connection.nowMs(),
                        0,
                        delayMs,
                        groupId,
                        0,
                        Origin.HERE,
                        MessageEncoder.encode(fields)),
                new SendCompletion() {
                    @Override
                    public void onConfirmed(ProducerIdentity identity) {
                        ended.accept(Optional.empty());
                    }

                    @Override
                    public void onFailed(Failure failure) {
                        ended.accept(Optional.of(failure));
                    }
                });
    }

    public static Outcome outcomeOf(Optional<Failure> failure) {
        return failure.map(each -> each.kind() == Failure.Kind.REFUSED ? Outcome.VOID : Outcome.UNKNOWN)
                .orElse(Outcome.CONFIRMED);
    }
}

package io.corduroy.simulation.replay;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.ProducerIdentity;
import io.corduroy.client.engine.Route;
import io.corduroy.client.engine.SendCompletion;
import io.corduroy.client.engine.SendRequest;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.simulation.history.Outcome;
import io.corduroy.simulation.script.AdminDesk;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.world.Chance;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The steps of the replaying application. Each ends by calling the next, and is repeated as long as it fails. */
final class ReplayClient {
    static final String SUBSCRIPTION = "replayer";
    private static final int SESSION = 1;
    private static final long RETRY_US = 200_000;

    /** The last failure, for a run that does not end. */
    String trouble = "";

    private final ScriptedConnection connection;
    private final AdminDesk desk;
    private final ClientEngine engine;
    private final Chance chance;
    private final ReplayModel model;
    private final Map<Integer, Long> sequences = new TreeMap<>();
    private int consumers;

    ReplayClient(ScriptedConnection connection, AdminDesk desk, Chance chance, ReplayModel model) {
        this.connection = connection;
        this.engine = connection.engine;
        this.desk = desk;
        this.chance = chance;
        this.model = model;
        engine.openSession(SESSION);
    }

    <T> Completion<T> then(Consumer<T> next, Consumer<Failure> otherwise) {
        return Completion.of(
                result -> connection.after(chance.between(1L, 5_000L), () -> next.accept(result)), failure -> {
                    trouble = failure.toString();
                    connection.after(RETRY_US, () -> otherwise.accept(failure));
                });
    }

    void administer(
            AdminVerb verb,
            Map<String, String> arguments,
            Consumer<List<Map<String, String>>> next,
            Consumer<Failure> otherwise) {
        desk.execute(new AdminRequest(verb, new TreeMap<>(arguments)), then(next, otherwise));
    }

    /** The arguments that name a queue, or the subscription of a topic. */
    static Map<String, String> naming(DestinationName name) {
        return new TreeMap<>(
                name.kind().isQueue()
                        ? Map.of("name", name.name())
                        : Map.of("topic", name.name(), "subscription", SUBSCRIPTION, "shared", "true"));
    }

    /** Sends some messages, possibly in a transaction. */
    void send(DestinationName name, int priorities, Runnable next) {
        engine.route(SESSION, name, false, then(route -> send(name, route, priorities, next), failure -> next.run()));
    }

    private void send(DestinationName name, Route route, int priorities, Runnable next) {
        boolean transacted = chance.oneIn(3);
        int count = chance.between(1, 30);
        List<ReplayModel.Sent> sent = new ArrayList<>();
        List<ReplayModel.Sent> ended = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int queuePartition = chance.between(0, route.partitionSet().size() - 1);
            int priority = chance.between(4, 3 + priorities);
            ReplayModel.Sent message = model.sending(queuePartition, priority);
            sent.add(message);
            send(route.targetOf(name, queuePartition), message, priority, transacted, outcome -> {
                if (!transacted) {
                    message.outcome = outcome;
                    if (ended.add(message) && ended.size() == count) {
                        connection.after(1_000, next);
                    }
                }
            });
        }
        if (transacted) {
            Consumer<Outcome> decided = outcome -> {
                sent.forEach(each -> each.outcome = outcome);
                next.run();
            };
            engine.commit(
                    SESSION,
                    then(done -> decided.accept(Outcome.CONFIRMED), failure -> decided.accept(outcomeOf(failure))));
        }
    }

    private void send(
            Route.Target target, ReplayModel.Sent message, int priority, boolean transacted, Consumer<Outcome> ended) {
        ByteBuffer bytes = MessageEncoder.encode(
                new MessageFields().property("number", message.number).property("third", message.number % 3));
        long sequence = sequences.merge(target.partition(), 1L, Long::sum);
        engine.send(
                new SendRequest(
                        SESSION,
                        target.destination(),
                        target.partition(),
                        sequence,
                        transacted,
                        true,
                        priority,
                        message.timeMs,
                        0,
                        0,
                        "",
                        0,
                        Origin.HERE,
                        bytes),
                new SendCompletion() {
                    @Override
                    public void onConfirmed(ProducerIdentity identity) {
                        ended.accept(Outcome.CONFIRMED);
                    }

                    @Override
                    public void onFailed(Failure failure) {
                        ended.accept(outcomeOf(failure));
                    }
                });
    }

    private static Outcome outcomeOf(Failure failure) {
        return failure.kind() == Failure.Kind.REFUSED ? Outcome.VOID : Outcome.UNKNOWN;
    }

    /** Consumes until the broker reports that no message is left. */
    void drain(DestinationName name, boolean isSource, Runnable next) {
        Runnable again = () -> drain(name, isSource, next);
        Runnable check = () -> administer(
                name.kind().isQueue() ? AdminVerb.QUEUE_STAT : AdminVerb.SUBSCRIPTION_STAT,
                naming(name),
                rows -> {
                    if (rows.stream().allMatch(row -> "0".equals(row.get("messages")))) {
                        next.run();
                    } else {
                        trouble = "not empty: " + rows;
                        connection.after(RETRY_US, again);
                    }
                },
                failure -> again.run());
        SubscriptionSpec spec = name.kind().isQueue()
                ? SubscriptionSpec.OF_QUEUE
                : new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", SUBSCRIPTION, false);
        connection.consumerId = ++consumers;
        engine.openConsumer(
                new ConsumerSpec(
                        consumers,
                        SESSION,
                        name,
                        spec,
                        "",
                        ClientFrame.OpenConsumer.Mode.SHARED,
                        chance.pick(List.of(20, 500)),
                        1 << 20),
                then(open -> receive(isSource, check), failure -> close(again)));
    }

    private void receive(boolean isSource, Runnable next) {
        engine.drain(consumers, then(drained -> acknowledge(isSource, next), failure -> close(next)));
    }

    private void acknowledge(boolean isSource, Runnable next) {
        List<Delivery> batch = List.copyOf(connection.unseen);
        if (batch.isEmpty()) {
            close(next);
            return;
        }
        connection.unseen.clear();
        batch.forEach(each -> model.onSeen(each, isSource));
        engine.taken(consumers, batch.size());
        engine.acknowledge(
                consumers,
                false,
                batch.stream().map(Delivery::range).toList(),
                then(
                        done -> {
                            batch.forEach(model::onAcknowledged);
                            receive(isSource, next);
                        },
                        failure -> close(next)));
    }

    private void close(Runnable next) {
        connection.consumerId = 0;
        engine.closeConsumer(
                consumers, connection.drop(consumers, any -> true), then(done -> next.run(), failure -> next.run()));
    }
}

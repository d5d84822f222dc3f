package io.corduroy.simulation.routing;

import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.routing.VirtualQueue;
import io.corduroy.simulation.script.Destinations;
import io.corduroy.simulation.script.MessageModel;
import io.corduroy.simulation.script.Receiver;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.script.Workload;
import io.corduroy.simulation.world.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Binds queues to virtual topics, the last one under load, and consumes each queue with one consumer. */
public final class RoutingWorkload implements Workload {
    private static final long FIRST_NUMBER = 2L << 40;

    private final Stage stage;
    private final Chance chance;
    private final Topology topology;
    private final MessageModel model;
    private final List<RoutingSender> senders = new ArrayList<>();
    private int bindings;
    private boolean allBound;

    public RoutingWorkload(Stage stage) {
        this.stage = stage;
        chance = stage.world.chance("routing");
        topology = new Topology(chance);
        model = new MessageModel(rule -> stage.world.violated("routing: " + rule), FIRST_NUMBER);
        for (int i = chance.between(1, 2); i > 0; i--) {
            senders.add(new RoutingSender(stage, topology, model, stage.world.chance("routing sender " + i)));
        }
    }

    public RoutingWorkload start() {
        List<DestinationName> all = Stream.concat(topology.topics.stream(), topology.queues().stream())
                .toList();
        stage.connect(
                "",
                connection -> Destinations.create(connection, all, () -> {
                    topology.queues().forEach(this::consume);
                    bind(connection, 0);
                }));
        return this;
    }

    /** As the JMS layer does: a consumer without credit leaves the durable subscription behind when its session closes. */
    private void bind(ScriptedConnection connection, int index) {
        VirtualQueue queue = topology.virtualQueues.get(index);
        int session = ScriptedConnection.SESSION + ++bindings;
        Consumer<Runnable> close = next ->
                connection.engine.closeSession(session, connection.then(done -> next.run(), failure -> next.run()));
        Runnable again = () -> bind(connection, index);
        ConsumerSpec spec = new ConsumerSpec(
                bindings, session, queue.topic(), queue.binding(), "", ClientFrame.OpenConsumer.Mode.SHARED, 0, 1);
        connection.engine.openSession(session);
        connection.engine.openConsumer(
                spec,
                connection.then(
                        open -> close.accept(() -> onBound(connection, index)), failure -> close.accept(again)));
    }

    private void onBound(ScriptedConnection connection, int index) {
        topology.onBound(topology.virtualQueues.get(index));
        int left = topology.virtualQueues.size() - index - 1;
        allBound = left == 0;
        if (left == 1) {
            senders.forEach(RoutingSender::start);
        }
        if (left > 0) {
            connection.after(left == 1 ? chance.between(0L, 500_000L) : 0, () -> bind(connection, index + 1));
        }
    }

    private void consume(DestinationName queue) {
        String kind = topology.plainQueues.contains(queue)
                ? "members of composites"
                : queue.name().endsWith("*") ? "queues bound by pattern" : "bound queues";
        stage.connect(
                "",
                connection -> new Receiver(connection, queue, model, 2_000, sight -> {
                            stage.totals.count("deliveries from " + kind);
                            model.onSeen(sight, true);
                        })
                        .start());
    }

    @Override
    public void calmDown() {
        senders.forEach(RoutingSender::calmDown);
    }

    private boolean hasSentAll() {
        return allBound && senders.stream().allMatch(RoutingSender::isFinished);
    }

    @Override
    public boolean isIdle() {
        return hasSentAll() && model.missing(stage.hasKeptItsMemory()).isEmpty();
    }

    @Override
    public String toString() {
        return hasSentAll()
                ? "routing: lost " + model.missing(stage.hasKeptItsMemory())
                : allBound ? "routing: still sending" : "routing: not bound after " + bindings + " attempts";
    }
}

package io.corduroy.simulation.routing;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.script.AdminDesk;
import io.corduroy.simulation.script.Destinations;
import io.corduroy.simulation.script.MessageModel;
import io.corduroy.simulation.script.Publisher;
import io.corduroy.simulation.script.Receiver;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.script.Workload;
import io.corduroy.simulation.world.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Sends to destinations that are deleted whenever they have been idle for milliseconds, and to a topic whose bindings have
 * selectors. The senders never resolve a destination again or repeat a send, and no send may find its destination missing.
 */
public final class RulesWorkload implements Workload {

    private static final long FIRST_NUMBER = 23L << 40;
    private static final String BRIEF = "brief ";
    private static final int MIN_ROUNDS = 20;

    private final Stage stage;
    private final AdminDesk desk;
    private final Chance chance;
    private final MessageModel model;
    private final DestinationName feed;
    private final List<DestinationName> briefQueues;
    /** Each takes the messages whose number has its index as the remainder. */
    private final List<DestinationName> boundQueues;

    private final List<DestinationName> targets = new ArrayList<>();
    private final long longestPauseUs;
    private int senders;
    private boolean calm;

    public RulesWorkload(Stage stage, AdminDesk desk) {
        this.stage = stage;
        this.desk = desk;
        chance = stage.world.chance("rules");
        model = new MessageModel(rule -> stage.world.violated("rules: " + rule), FIRST_NUMBER);
        feed = named(DestinationName.Kind.TOPIC, "feed ");
        briefQueues =
                List.of(named(DestinationName.Kind.QUEUE, BRIEF + "a"), named(DestinationName.Kind.QUEUE, BRIEF + "b"));
        boundQueues = List.of(named(DestinationName.Kind.QUEUE, "even "), named(DestinationName.Kind.QUEUE, "odd "));
        targets.addAll(briefQueues);
        targets.addAll(List.of(feed, named(DestinationName.Kind.TOPIC, BRIEF)));
        longestPauseUs = chance.pick(List.of(20_000L, 60_000L, 150_000L));
        senders = chance.between(1, 3);
    }

    public static NodeSettings configure(NodeSettings settings) {
        return settings.withDestinations(
                name -> name.name().startsWith(BRIEF),
                Map.of(
                        "delete-after-idle",
                        "1ms",
                        "retention-time",
                        "none",
                        "retention-size",
                        "none",
                        "max-deliveries",
                        "unlimited",
                        "redelivery-delay",
                        "0"));
    }

    /** Names vary, because they determine the partitions. */
    private DestinationName named(DestinationName.Kind kind, String prefix) {
        return new DestinationName(kind, prefix + chance.between(0, 99));
    }

    public RulesWorkload start() {
        List<DestinationName> lasting =
                Stream.concat(Stream.of(feed), boundQueues.stream()).toList();
        stage.connect("", connection -> Destinations.create(connection, lasting, () -> bind(connection, 0)));
        return this;
    }

    private void bind(ScriptedConnection connection, int index) {
        if (index == boundQueues.size()) {
            startClients();
            return;
        }
        Map<String, String> arguments = Map.of(
                "topic", feed.name(), "queue", boundQueues.get(index).name(), "selector", "number % 2 = " + index);
        desk.execute(
                new AdminRequest(AdminVerb.TOPIC_BIND, new TreeMap<>(arguments)),
                connection.then(
                        rows -> bind(connection, index + 1),
                        failure ->
                                bind(connection, index + (failure.code() == ErrorCode.SUBSCRIPTION_CONFLICT ? 1 : 0))));
    }

    private void startClients() {
        boundQueues.forEach(queue -> stage.connect(
                "",
                connection -> new Receiver(connection, queue, model, 2_000, sight -> {
                            stage.totals.count("deliveries from bindings with selectors");
                            model.onSeen(sight, true);
                        })
                        .start()));
        briefQueues.forEach(queue ->
                stage.connect("", connection -> visit(connection, queue, ScriptedConnection.SESSION + 1)));
        for (int i = 0; i < senders; i++) {
            stage.connectWith(chance.oneIn(12) ? ProtocolVersion.V8 : ProtocolVersion.NEWEST, connection -> {
                Publisher publisher = new Publisher(connection);
                publisher.resolve(targets, true, () -> send(publisher, 0));
            });
        }
    }

    private void send(Publisher publisher, int round) {
        ScriptedConnection connection = publisher.connection;
        if (calm && round >= MIN_ROUNDS) {
            senders--;
            return;
        }
        boolean transacted = chance.oneIn(3);
        int count = chance.between(1, 3);
        int[] unfinished = {count + (transacted ? 1 : 0)};
        Consumer<Optional<Failure>> ended = failure -> {
            failure.ifPresent(this::requireFound);
            if (--unfinished[0] == 0) {
                connection.after(pauseUs(), () -> send(publisher, round + 1));
            }
        };
        MessageModel.Unit transaction = new MessageModel.Unit();
        for (int i = 0; i < count; i++) {
            MessageModel.Unit unit = transacted ? transaction : new MessageModel.Unit();
            publisher.send(
                    message(connection, transacted || !chance.oneIn(4), unit),
                    transacted,
                    transacted ? ended : request(unit).andThen(ended));
        }
        if (transacted) {
            connection.after(pauseUs(), () -> {
                Consumer<Optional<Failure>> committed = request(transaction).andThen(ended);
                connection.engine.commit(
                        ScriptedConnection.SESSION,
                        Completion.of(
                                done -> committed.accept(Optional.empty()),
                                failure -> committed.accept(Optional.of(failure))));
            });
        }
    }

    private Consumer<Optional<Failure>> request(MessageModel.Unit unit) {
        model.requested(unit);
        return failure -> model.ended(unit, Publisher.outcomeOf(failure));
    }

    private MessageModel.Message message(ScriptedConnection connection, boolean persistent, MessageModel.Unit unit) {
        DestinationName to = chance.pick(targets);
        MessageModel.Message message = model.sending(connection.name, to, persistent, unit);
        if (to.equals(feed)) {
            message.routeTo(boundQueues.get((int) (message.number % 2)), true);
        } else if (to.kind().isQueue()) {
            message.routeTo(to, true);
        }
        return message;
    }

    /** Consumes for a moment, in a session of its own, and leaves the queue without a consumer. */
    private void visit(ScriptedConnection connection, DestinationName queue, int id) {
        if (isIdle()) {
            connection.after(1_000_000, () -> visit(connection, queue, id)); // a commit may still be in doubt
            return;
        }
        Runnable next = () -> connection.after(calm ? 200_000 : 2 * pauseUs(), () -> visit(connection, queue, id + 1));
        Runnable leave =
                () -> connection.engine.closeSession(id, connection.then(done -> next.run(), failure -> next.run()));
        connection.consumerId = id;
        connection.unseen.clear();
        connection.engine.openSession(id);
        connection.engine.openConsumer(
                new ConsumerSpec(
                        id,
                        id,
                        queue,
                        SubscriptionSpec.OF_QUEUE,
                        "",
                        ClientFrame.OpenConsumer.Mode.SHARED,
                        32,
                        1 << 20),
                connection.then(
                        open -> connection.after(
                                senders == 0 ? 500_000 : pauseUs() / 4, () -> take(connection, queue, leave)),
                        failure -> {
                            requireFound(failure);
                            leave.run();
                        }));
    }

    private void take(ScriptedConnection connection, DestinationName queue, Runnable leave) {
        List<Delivery> batch = List.copyOf(connection.unseen);
        connection.unseen.clear();
        if (batch.isEmpty()) {
            leave.run();
            return;
        }
        batch.stream()
                .filter(each -> each.sequence() == 0)
                .forEach(each -> stage.totals.count("first deliveries from new queues"));
        List<MessageModel.Sight> sights = batch.stream()
                .map(each -> Receiver.sightOf(connection, queue, each))
                .toList();
        sights.forEach(sight -> model.onSeen(sight, true));
        sights.forEach(model::onAcknowledging);
        connection.engine.acknowledge(
                connection.consumerId,
                false,
                batch.stream().map(Delivery::range).toList(),
                connection.then(
                        done -> {
                            sights.forEach(model::onAcknowledged);
                            leave.run();
                        },
                        failure -> leave.run()));
    }

    private void requireFound(Failure failure) {
        if (failure.cause() == ErrorCode.DESTINATION_UNKNOWN) {
            stage.world.violated("rules: deleted under a client: " + failure);
        }
    }

    private long pauseUs() {
        return chance.between(0L, longestPauseUs);
    }

    @Override
    public void calmDown() {
        calm = true;
    }

    @Override
    public boolean isIdle() {
        return senders == 0 && model.missing(stage.hasKeptItsMemory()).isEmpty();
    }

    @Override
    public String toString() {
        return senders > 0 ? "rules: still sending" : "rules: lost " + model.missing(stage.hasKeptItsMemory());
    }
}

package io.corduroy.simulation.routing;

import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.simulation.script.Destinations;
import io.corduroy.simulation.script.MessageModel;
import io.corduroy.simulation.script.Receiver;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.script.Workload;
import io.corduroy.simulation.world.Chance;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Subscribes to two patterns while their topics are in use, and then to one of those topics. Each sender's group must keep
 * its order across the topics.
 */
public final class OlderTopicsWorkload implements Workload {
    private static final long FIRST_NUMBER = 7L << 40;
    private static final String PREFIX = "older.";

    private final Stage stage;
    private final Chance chance;
    private final MessageModel model;
    private final List<DestinationName> topics = new ArrayList<>();
    private final List<DestinationName> patterns =
            List.of(topic(TopicPattern.PREFIX + PREFIX + "*"), topic(TopicPattern.PREFIX + PREFIX + ">"));
    private final Set<DestinationName> subscribed = new HashSet<>();
    private final List<GroupSender> senders = new ArrayList<>();

    public OlderTopicsWorkload(Stage stage) {
        this.stage = stage;
        chance = stage.world.chance("older topics");
        model = new MessageModel(rule -> stage.world.violated("older topics: " + rule), FIRST_NUMBER);
        for (int i = chance.between(2, 4); i > 0; i--) {
            topics.add(topic(PREFIX + "n" + i + "x" + chance.between(0, 99))); // the names determine the partitions
        }
        for (int i = chance.between(1, 2); i > 0; i--) {
            senders.add(new GroupSender(stage, topics, model, this::route, this::isSubscribed));
        }
    }

    private static DestinationName topic(String name) {
        return new DestinationName(DestinationName.Kind.TOPIC, name);
    }

    public OlderTopicsWorkload start() {
        stage.connect("", admin -> Destinations.create(admin, topics, this::onCreated));
        return this;
    }

    private void onCreated() {
        senders.forEach(sender -> sender.start(chance.between(ProtocolVersion.V8, ProtocolVersion.NEWEST)));
        long firstUs = chance.between(0L, 500_000L);
        stage.world.after(firstUs, () -> subscribe(patterns.get(0), () -> subscribe(topics.get(0), () -> {})));
        stage.world.after(firstUs + chance.delayUs(5_000), () -> subscribe(patterns.get(1), () -> {}));
        if (chance.oneIn(2)) {
            stage.world.after(firstUs + chance.delayUs(10_000), stage.world::inviteFault);
        }
    }

    private void subscribe(DestinationName source, Runnable next) {
        Receiver.Observer observer = new Receiver.Observer() {
            @Override
            public void onSeen(MessageModel.Sight sight) {
                stage.totals.count("deliveries from topics that are older than their pattern");
                model.onSeen(sight, true);
            }

            @Override
            public Consumer<Optional<Failure>> onOpening() {
                return failure -> {
                    if (failure.isEmpty() && subscribed.add(source)) {
                        stage.world.after(0, next);
                    }
                };
            }
        };
        stage.connect("", connection -> new Receiver(connection, source, model, 2_000, observer).start());
    }

    /** A message is owed to the subscriptions that are confirmed when its send begins. */
    private void route(MessageModel.Message message) {
        patterns.forEach(pattern -> message.routeTo(pattern, subscribed.contains(pattern)));
        if (message.destination.equals(topics.get(0))) {
            message.routeTo(message.destination, subscribed.contains(message.destination));
        }
    }

    private boolean isSubscribed() {
        return subscribed.size() > patterns.size();
    }

    @Override
    public void calmDown() {
        senders.forEach(GroupSender::calmDown);
    }

    private boolean hasSentAll() {
        return senders.stream().allMatch(GroupSender::isFinished);
    }

    @Override
    public boolean isIdle() {
        return hasSentAll() && model.missing(stage.hasKeptItsMemory()).isEmpty();
    }

    @Override
    public String toString() {
        return hasSentAll()
                ? "older topics: lost " + model.missing(stage.hasKeptItsMemory())
                : "older topics: still sending, with " + subscribed.size() + " subscriptions";
    }
}

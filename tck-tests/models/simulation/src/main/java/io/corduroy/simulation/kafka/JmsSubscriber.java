package io.corduroy.simulation.kafka;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.consumer.ConsumerOptions;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.simulation.records.PartitionModel;
import io.corduroy.simulation.records.SubscriberModel;
import io.corduroy.simulation.records.Write;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.world.Sizes;
import java.util.List;

/** The only JMS consumer of a durable subscription to streams, or a JMS reader of one. */
final class JmsSubscriber implements ScriptedConnection.Listener {

    enum Kind {
        /** Subscribes before the first write. */
        DURABLE,
        /** The same, to all streams of the workload. */
        WILDCARD,
        /** Subscribes later, with {@code stream.start=earliest}. */
        LATE,
        /** Reads from {@code earliest} without a subscription. */
        READER;

        boolean isEarly() {
            return this == DURABLE || this == WILDCARD;
        }
    }

    private static final long REOPEN_US = 100_000;

    final SubscriberModel model;
    private final KafkaStage stage;
    private final ScriptedConnection connection;
    private final Kind kind;
    private final DestinationName topic;
    private final long pauseUs;
    private int consumers;
    private boolean taking;

    JmsSubscriber(KafkaStage stage, ScriptedConnection connection, Kind kind, List<Topic> topics) {
        this.stage = stage;
        this.connection = connection;
        this.kind = kind;
        topic = kind == Kind.WILDCARD
                ? new DestinationName(DestinationName.Kind.TOPIC, TopicPattern.PREFIX + Topic.PREFIX + "*")
                : topics.get(0).name;
        List<PartitionModel> partitions =
                topics.stream().flatMap(each -> each.models().stream()).toList();
        model = new SubscriberModel(stage, "JMS " + kind + " of " + topic.name(), partitions, kind.isEarly());
        pauseUs = connection.chance.pick(List.of(1_000L, 50_000L, 300_000L));
        connection.listen(this);
    }

    void open(Runnable next) {
        int id = ++consumers;
        connection.consumerId = id;
        SubscriptionSpec subscription = kind == Kind.READER
                ? new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, "", "", false)
                : new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", connection.name, false);
        ConsumerOptions options = kind.isEarly() ? ConsumerOptions.NONE : ConsumerOptions.NONE.withStart("earliest");
        connection.engine.openConsumer(
                new ConsumerSpec(
                        id,
                        ScriptedConnection.SESSION,
                        topic,
                        subscription,
                        "",
                        ClientFrame.OpenConsumer.Mode.SHARED,
                        connection.chance.pick(List.of(Sizes.FIRST_WINDOW, Sizes.PREFETCH)),
                        1 << 20,
                        options.map()),
                connection.then(opened -> next.run(), failure -> reopen(id, next)));
    }

    private void reopen(int ended, Runnable next) {
        if (connection.consumerId == ended) {
            connection.consumerId = 0;
            connection.after(REOPEN_US, () -> open(next));
        }
    }

    @Override
    public void onConsumerClosed(int consumerId, Failure failure) {
        reopen(consumerId, () -> {});
    }

    @Override
    public void onArrival() {
        if (!taking) {
            taking = true;
            connection.after(stage.isCalm() ? 1_000 : connection.chance.between(0L, pauseUs), this::take);
        }
    }

    private void take() {
        taking = false;
        List<Delivery> batch = List.copyOf(connection.unseen);
        connection.unseen.clear();
        if (batch.isEmpty()) {
            return;
        }
        for (Delivery delivery : batch) {
            Records.identify(stage, delivery.message()).ifPresent(write -> onDelivered(write, delivery));
        }
        int id = batch.get(0).consumerId();
        connection.engine.taken(id, batch.size());
        connection.engine.acknowledge(
                id, false, batch.stream().map(Delivery::range).toList(), Completion.of(done -> {}, failure -> {}));
    }

    private void onDelivered(Write write, Delivery delivery) {
        stage.count("JMS deliveries, " + kind);
        if (kind == Kind.WILDCARD) {
            model.onCopyDelivered(write, delivery.partition() + "/" + delivery.lane() + "/" + delivery.sequence());
        } else {
            model.onDelivered(write, delivery.offset());
        }
    }
}

package io.corduroy.simulation.script;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.simulation.history.TestMessage;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Sizes;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Consumes a queue, or a durable subscription of a topic, to the end of the run, and opens another consumer whenever the broker refuses or closes one. */
public final class Receiver implements ScriptedConnection.Listener {
    private static final long REOPEN_US = 100_000;

    private final ScriptedConnection connection;
    private final DestinationName queue;
    private final MessageModel model;
    private final Chance chance;
    private final Observer observer;
    private final long holdUs;
    private int consumers;
    private boolean taking;

    /** What a workload checks or counts beyond the {@link MessageModel}. */
    public interface Observer {
        /** Must pass the sight to the model. */
        void onSeen(MessageModel.Sight sight);

        /** Returns the callback that receives the failure, if any, of this attempt to open a consumer. */
        default Consumer<Optional<Failure>> onOpening() {
            return failure -> {};
        }

        default void onClosed(Failure failure) {}

        default boolean reopens() {
            return true;
        }
    }

    /**
     * A receiver that has not started.
     *
     * @param holdUs the longest time between seeing a message and acknowledging it
     */
    public Receiver(
            ScriptedConnection connection, DestinationName queue, MessageModel model, long holdUs, Observer observer) {
        this.connection = connection;
        this.queue = queue;
        this.model = model;
        this.chance = connection.chance;
        this.holdUs = holdUs;
        this.observer = observer;
    }

    public void start() {
        connection.listen(this);
        open();
    }

    private void open() {
        int id = ++consumers;
        connection.consumerId = id;
        Consumer<Optional<Failure>> opened = observer.onOpening();
        connection.engine.openConsumer(
                new ConsumerSpec(
                        id,
                        ScriptedConnection.SESSION,
                        queue,
                        queue.kind().isQueue()
                                ? SubscriptionSpec.OF_QUEUE
                                : new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", queue.name(), false),
                        "",
                        ClientFrame.OpenConsumer.Mode.SHARED,
                        chance.pick(List.of(5, Sizes.FIRST_WINDOW, Sizes.PREFETCH)),
                        1 << 20),
                Completion.of(done -> opened.accept(Optional.empty()), failure -> {
                    opened.accept(Optional.of(failure));
                    reopen(id);
                }));
    }

    private void reopen(int ended) {
        if (connection.consumerId == ended) {
            connection.consumerId = 0;
            if (observer.reopens()) {
                connection.after(REOPEN_US, this::open);
            }
        }
    }

    @Override
    public void onConsumerClosed(int consumerId, Failure failure) {
        observer.onClosed(failure);
        reopen(consumerId);
    }

    @Override
    public void onArrival() {
        if (!taking) {
            taking = true;
            connection.after(chance.delayUs(1_000), this::take);
        }
    }

    private void take() {
        taking = false;
        List<Delivery> batch = List.copyOf(connection.unseen);
        connection.unseen.clear();
        if (batch.isEmpty()) {
            return;
        }
        int id = batch.get(0).consumerId();
        batch.stream().filter(each -> each.deliveryCount() > 1).forEach(connection.engine::processing);
        List<MessageModel.Sight> sights =
                batch.stream().map(each -> sightOf(connection, queue, each)).toList();
        sights.forEach(observer::onSeen);
        connection.engine.taken(id, batch.size());
        connection.after(chance.between(0L, holdUs), () -> {
            if (connection.consumerId == id) { // otherwise the broker has taken them back
                sights.forEach(model::onAcknowledging);
                connection.engine.acknowledge(
                        id,
                        false,
                        batch.stream().map(Delivery::range).toList(),
                        Completion.of(done -> sights.forEach(model::onAcknowledged), failure -> {}));
            }
        });
    }

    public static MessageModel.Sight sightOf(ScriptedConnection connection, DestinationName queue, Delivery delivery) {
        return new MessageModel.Sight(
                connection.name,
                queue,
                TestMessage.numberOf(delivery.message()),
                delivery.partition() + "/" + delivery.lane() + "/" + delivery.sequence(),
                delivery.deliveryCount());
    }
}

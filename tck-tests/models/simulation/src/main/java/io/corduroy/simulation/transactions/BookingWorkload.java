package io.corduroy.simulation.transactions;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.DestinationName;
import io.corduroy.simulation.history.Outcome;
import io.corduroy.simulation.script.Destinations;
import io.corduroy.simulation.script.MessageModel;
import io.corduroy.simulation.script.Publisher;
import io.corduroy.simulation.script.Receiver;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.script.Workload;
import io.corduroy.simulation.world.Chance;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Several clients book the same orders at about the same time. Each attempt is a transaction of an order with a duplicate ID, a charge
 * and sometimes a non-persistent reply. An order arrives once, with the charge of the same attempt. No transaction commits whose reply
 * was lost before its commit was requested.
 */
public final class BookingWorkload implements Workload {
    private static final long FIRST_NUMBER = 31L << 40;
    private static final DestinationName ORDERS = queue("booked orders");
    private static final DestinationName CHARGES = queue("booked charges");
    private static final DestinationName REPLIES = queue("booking replies");
    private static final List<DestinationName> QUEUES = List.of(ORDERS, CHARGES, REPLIES);
    private static final int CLIENTS = 3;
    private static final int MAX_ORDERS = 40;
    private static final int MIN_ORDERS = 2;
    private static final long LONGEST_PAUSE_US = 150_000;

    private final Stage stage;
    private final Chance chance;
    private final MessageModel model;

    /** The order that each attempt's first message is for, and the message that has arrived for each order. */
    private final Map<Long, Integer> orders = new HashMap<>();

    private final Map<Integer, Long> arrived = new HashMap<>();
    private int current = 1;
    private int finished;
    private boolean calm;

    public BookingWorkload(Stage stage) {
        this.stage = stage;
        chance = stage.world.chance("bookings");
        model = new MessageModel(stage.world::violated, FIRST_NUMBER);
    }

    private static DestinationName queue(String name) {
        return new DestinationName(DestinationName.Kind.QUEUE, name);
    }

    public BookingWorkload start() {
        Map<String, String> settings = Map.of("partitions", "1", "duplicate-ids", "1000");
        stage.connect(
                "",
                creator -> Destinations.create(creator, QUEUES, settings, () -> {
                    QUEUES.forEach(queue -> stage.connect(
                            "", connection -> new Receiver(connection, queue, model, 1_000, this::onSeen).start()));
                    for (int i = 0; i < CLIENTS; i++) {
                        stage.connect("", connection -> {
                            Publisher publisher = new Publisher(connection);
                            publisher.resolve(QUEUES, () -> book(publisher));
                        });
                    }
                }));
        return this;
    }

    private void onSeen(MessageModel.Sight sight) {
        model.onSeen(sight, false);
        Integer order = orders.get(sight.number());
        if (order != null && arrived.computeIfAbsent(order, first -> sight.number()) != sight.number()) {
            stage.world.violated("order " + order + " has arrived twice, at last as " + sight);
        }
    }

    private void book(Publisher publisher) {
        if (current > (calm ? MIN_ORDERS : MAX_ORDERS)) {
            finished++;
            return;
        }
        int order = current;
        ScriptedConnection connection = publisher.connection;
        MessageModel.Unit unit = new MessageModel.Unit();
        MessageModel.Message first = message(connection, ORDERS, true, unit);
        orders.put(first.number, order);
        publisher.sendOnce(first, "order " + order, failure -> {});
        publisher.send(message(connection, CHARGES, true, unit), true, failure -> {});
        if (chance.oneIn(2)) {
            pause(connection, () -> commit(publisher, order, unit, false));
            return;
        }
        int partition = publisher.partitionOf(REPLIES);
        publisher.send(message(connection, REPLIES, false, unit), true, failure -> {
            long epoch = connection.epochOf(partition);
            if (!calm && chance.oneIn(8)) {
                stage.world.after(0, stage.world::inviteFault);
            }
            connection.after(
                    chance.oneIn(4) && !calm ? 20 * LONGEST_PAUSE_US : 0,
                    () -> pause(
                            connection, () -> commit(publisher, order, unit, connection.epochOf(partition) != epoch)));
        });
    }

    private void pause(ScriptedConnection connection, Runnable next) {
        connection.after(chance.between(0L, chance.oneIn(3) ? 100 : LONGEST_PAUSE_US), next);
    }

    private void commit(Publisher publisher, int order, MessageModel.Unit unit, boolean replyIsLost) {
        Consumer<Optional<Failure>> ended = failure -> {
            Outcome outcome = Publisher.outcomeOf(failure);
            model.ended(unit, outcome);
            if (replyIsLost && outcome == Outcome.CONFIRMED) {
                stage.world.violated("order " + order + " was committed without its non-persistent reply");
            }
            stage.totals.count((replyIsLost ? "bookings with a lost reply " : "bookings ") + outcome);
            if (failure.filter(why -> why.text().contains("duplicate id of one")
                            || why.text().contains("same duplicate id"))
                    .isPresent()) {
                stage.totals.count("bookings that overlapped another");
            }
            current = Math.max(current, order + 1);
            pause(publisher.connection, () -> book(publisher));
        };
        model.requested(unit);
        publisher.connection.engine.commit(
                ScriptedConnection.SESSION,
                Completion.of(done -> ended.accept(Optional.empty()), failure -> ended.accept(Optional.of(failure))));
    }

    private MessageModel.Message message(
            ScriptedConnection sender, DestinationName to, boolean persistent, MessageModel.Unit unit) {
        MessageModel.Message message = model.sending(sender.name, to, persistent, unit);
        message.routeTo(to, true);
        return message;
    }

    @Override
    public void calmDown() {
        calm = true;
    }

    @Override
    public boolean isIdle() {
        return finished == CLIENTS && model.missing(stage.hasKeptItsMemory()).isEmpty();
    }

    @Override
    public String toString() {
        return "bookings: " + finished + " clients have finished; missing " + model.missing(stage.hasKeptItsMemory());
    }
}

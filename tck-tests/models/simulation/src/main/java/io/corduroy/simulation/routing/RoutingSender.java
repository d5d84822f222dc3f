package io.corduroy.simulation.routing;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.DestinationName;
import io.corduroy.simulation.history.Outcome;
import io.corduroy.simulation.script.MessageModel;
import io.corduroy.simulation.script.Publisher;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Sizes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Publishes to virtual topics and sends to composites, in rounds. Now and then its process dies during a commit. */
final class RoutingSender {
    private static final int MAX_ROUNDS = 16;
    private static final int MIN_ROUNDS = 2;
    private static final long LONGEST_PAUSE_US = 400_000;

    private final Stage stage;
    private final Topology topology;
    private final MessageModel model;
    private final Chance chance;
    private int rounds;
    private boolean calm;
    private boolean finished;

    RoutingSender(Stage stage, Topology topology, MessageModel model, Chance chance) {
        this.stage = stage;
        this.topology = topology;
        this.model = model;
        this.chance = chance;
    }

    void start() {
        stage.connect("", connection -> {
            Publisher publisher = new Publisher(connection);
            publisher.resolve(topology.targets(), () -> round(publisher));
        });
    }

    void calmDown() {
        calm = true;
    }

    boolean isFinished() {
        return finished;
    }

    private void round(Publisher publisher) {
        if (++rounds > (calm ? MIN_ROUNDS : MAX_ROUNDS)) {
            finished = true;
            return;
        }
        Runnable next = () -> publisher.connection.after(chance.between(0L, LONGEST_PAUSE_US), () -> round(publisher));
        if (chance.oneIn(2)) {
            publish(publisher, next);
        } else {
            sendComposites(publisher, next);
        }
        if (chance.oneIn(2 * MAX_ROUNDS)) {
            stage.world.after(chance.delayUs(2_000), stage.world::inviteFault);
        }
    }

    private void publish(Publisher publisher, Runnable next) {
        int count = chance.oneIn(40) ? Sizes.around(Sizes.PREFETCH, chance) : chance.between(1, 12);
        int[] unconfirmed = {count};
        for (int i = 0; i < count; i++) {
            MessageModel.Unit unit = new MessageModel.Unit();
            model.requested(unit);
            publisher.send(message(publisher, chance.pick(topology.topics), !chance.oneIn(5), unit), false, failure -> {
                model.ended(unit, Publisher.outcomeOf(failure));
                if (--unconfirmed[0] == 0) {
                    next.run();
                }
            });
        }
    }

    /** As the JMS layer does: a transacted send to each member, in a transaction of its own or with others. */
    private void sendComposites(Publisher publisher, Runnable next) {
        List<DestinationName> members = new ArrayList<>(topology.targets());
        if (members.size() > 2) {
            members.remove(chance.between(0, members.size() - 1));
        }
        Collections.rotate(members, chance.between(0, members.size() - 1));
        MessageModel.Unit unit = new MessageModel.Unit();
        for (int i = chance.oneIn(3) ? chance.between(2, 4) : 1; i > 0; i--) {
            members.forEach(member -> publisher.send(message(publisher, member, true, unit), true, failure -> {}));
        }
        ScriptedConnection connection = publisher.connection;
        if (chance.oneIn(8)) {
            model.ended(unit, Outcome.VOID);
            connection.engine.rollback(
                    ScriptedConnection.SESSION, connection.then(done -> next.run(), failure -> next.run()));
            return;
        }
        boolean partitioned =
                members.stream().map(publisher::partitionOf).distinct().count() > 1;
        Consumer<Optional<Failure>> ended = failure -> {
            model.ended(unit, Publisher.outcomeOf(failure));
            stage.totals.count(
                    (partitioned ? "composites over partitions " : "composites ") + Publisher.outcomeOf(failure));
            next.run();
        };
        model.requested(unit);
        connection.engine.commit(
                ScriptedConnection.SESSION,
                Completion.of(done -> ended.accept(Optional.empty()), failure -> ended.accept(Optional.of(failure))));
        if (!calm && chance.oneIn(8)) {
            die(connection);
        }
    }

    private void die(ScriptedConnection connection) {
        int round = rounds;
        connection.after(chance.delayUs(chance.pick(List.of(500L, 5_000L))), () -> {
            if (rounds == round) {
                stage.totals.count("composite senders killed");
                connection.kill();
                start();
            }
        });
    }

    private MessageModel.Message message(
            Publisher publisher, DestinationName to, boolean persistent, MessageModel.Unit unit) {
        MessageModel.Message message = model.sending(publisher.connection.name, to, persistent, unit);
        topology.route(message);
        return message;
    }
}

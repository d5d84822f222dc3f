package io.corduroy.simulation.kafka;

import io.corduroy.client.engine.Failure;
import io.corduroy.simulation.history.Outcome;
import io.corduroy.simulation.records.Unit;
import io.corduroy.simulation.records.Write;
import io.corduroy.simulation.script.Publisher;
import io.corduroy.simulation.script.ScriptedConnection;
import java.util.Optional;
import java.util.function.Consumer;

/** A JMS session that sends keyed messages to the streams, alone or in transactions, between the Kafka producers' records. */
final class JmsWriter {

    private final KafkaStage stage;
    private final Traffic traffic;
    private final Publisher publisher;
    private final ScriptedConnection connection;
    private final Runnable finished;

    JmsWriter(KafkaStage stage, Traffic traffic, ScriptedConnection connection, Runnable finished) {
        this.stage = stage;
        this.traffic = traffic;
        this.connection = connection;
        this.finished = finished;
        publisher = new Publisher(connection);
    }

    void start() {
        publisher.resolve(traffic.topics.stream().map(topic -> topic.name).toList(), this::next);
    }

    private void next() {
        if (stage.isCalm()) {
            finished.run();
        } else {
            connection.after(
                    traffic.pauseUs(connection.chance), connection.chance.oneIn(3) ? this::commit : this::send);
        }
    }

    private void send() {
        Unit unit = stage.model.begin("JMS sender");
        unit.onCommitRequested();
        send(unit, false, failure -> connection.after(0, () -> onEnded(unit, failure)));
    }

    private void commit() {
        Unit unit = stage.model.begin("JMS transaction");
        for (int i = connection.chance.between(1, 4); i > 0; i--) {
            send(unit, true, failure -> {});
        }
        unit.onCommitRequested();
        connection.engine.commit(
                ScriptedConnection.SESSION,
                connection.then(
                        done -> onEnded(unit, Optional.empty()), failure -> onEnded(unit, Optional.of(failure))));
    }

    private void send(Unit unit, boolean transacted, Consumer<Optional<Failure>> ended) {
        Topic.Partition partition = traffic.anyPartition(connection.chance);
        Write write = traffic.write(unit, partition, connection.chance);
        publisher.sendToQueuePartition(
                partition.topic().name,
                partition.index(),
                write.key,
                transacted,
                Records.fieldsOf(write, false),
                ended);
    }

    private void onEnded(Unit unit, Optional<Failure> failure) {
        Outcome outcome = Publisher.outcomeOf(failure);
        stage.count("JMS writes " + outcome);
        if (outcome == Outcome.CONFIRMED) {
            unit.onCommitConfirmed();
        } else if (outcome == Outcome.VOID) {
            unit.onAborted("rejected");
        }
        next();
    }
}

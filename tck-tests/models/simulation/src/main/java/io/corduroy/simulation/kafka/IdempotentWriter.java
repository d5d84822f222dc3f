package io.corduroy.simulation.kafka;

import io.corduroy.simulation.records.FencingModel;
import io.corduroy.simulation.records.Unit;
import io.corduroy.simulation.records.Write;
import io.corduroy.simulation.world.Chance;
import java.util.List;

/** A producer without transactions. */
final class IdempotentWriter {

    private static final int FEWEST_BATCHES = 5;

    private final KafkaStage stage;
    private final Traffic traffic;
    private final KafkaClient client;
    private final Chance chance;
    private final Runnable finished;
    private Appender appender;
    private int batches;

    IdempotentWriter(KafkaStage stage, Traffic traffic, Runnable finished) {
        this.stage = stage;
        this.traffic = traffic;
        this.finished = finished;
        client = new KafkaClient(stage, "producer");
        chance = client.chance;
        appender = newAppender();
    }

    private Appender newAppender() {
        return new Appender(stage, client, new FencingModel.Identity(chance.between(0L, Long.MAX_VALUE - 1), 0), false);
    }

    void next() {
        if (stage.isCalm() && batches >= FEWEST_BATCHES) {
            client.kill();
            finished.run();
            return;
        }
        int burst = chance.oneIn(3) ? traffic.takeBurst(false) : 0;
        client.after(traffic.pauseUs(chance), () -> {
            Topic.Partition partition = traffic.anyPartition(chance);
            int size = burst > 0 ? Records.MAX_BATCH : chance.between(1, Traffic.MAX_PADDED_RECORDS);
            send(partition, burst > 0 ? burst : size * traffic.seriesLength(), size);
        });
    }

    private void send(Topic.Partition partition, int count, int batchSize) {
        if (count == 0) {
            next();
            return;
        }
        batches++;
        Unit unit = stage.model.begin(client.name);
        List<Write> writes = traffic.batch(unit, partition, Math.min(count, batchSize), chance);
        unit.onCommitRequested();
        appender.append(partition, writes, count <= batchSize, result -> {
            switch (result) {
                case STORED -> unit.onCommitConfirmed();
                case REJECTED -> unit.onAborted("rejected");
                case UNKNOWN -> stage.count("batches given up");
                case FENCED -> stage.violated("fenced without cause: " + client.name);
            }
            if (result != Appender.Result.STORED) {
                appender = newAppender();
            }
            send(partition, count - writes.size(), batchSize);
        });
    }
}

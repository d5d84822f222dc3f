package io.corduroy.simulation.kafka;

import io.corduroy.simulation.records.Unit;
import io.corduroy.simulation.world.Sizes;
import java.util.function.Consumer;
import java.util.function.Function;

/** An application that writes to random partitions in transactions, and aborts some. */
final class TransactionalWriter {

    private static final int FEWEST_TRANSACTIONS = 3;

    private final KafkaStage stage;
    private final Traffic traffic;
    private final TransactionalProducer.Id id;
    private final Runnable finished;
    private int processes;
    private int transactions;

    TransactionalWriter(KafkaStage stage, Traffic traffic, TransactionalProducer.Id id, Runnable finished) {
        this.stage = stage;
        this.traffic = traffic;
        this.id = id;
        this.finished = finished;
    }

    /** After the faults no successor starts, so that only the timeout ends an abandoned transaction. */
    void start(long delayUs) {
        processes++;
        stage.world.after(delayUs, () -> {
            Life life = new Life();
            if (isOver()) {
                life.end();
            } else {
                life.producer.init(life::next);
            }
        });
    }

    private boolean isOver() {
        return stage.isCalm() && transactions >= FEWEST_TRANSACTIONS;
    }

    private final class Life extends Incarnation {

        Life() {
            super(TransactionalWriter.this.stage, "transactional producer", id);
        }

        @Override
        void startSuccessor(long delayUs) {
            start(delayUs);
        }

        @Override
        void onEnded() {
            if (--processes == 0) {
                finished.run();
            }
        }

        void next() {
            client.after(traffic.pauseUs(chance), () -> {
                if (isOver()) {
                    end();
                    return;
                }
                transactions++;
                int burst = chance.oneIn(2) ? traffic.takeBurst(true) : 0;
                if (burst > 0) {
                    sendBurst(producer.begin(), traffic.anyPartition(chance), burst, burst);
                } else {
                    send(producer.begin(), chance.between(1, 4));
                }
            });
        }

        private void send(Unit unit, int batches) {
            if (batches == 0) {
                finish(unit, 4, outcome -> {});
                return;
            }
            Topic.Partition partition = traffic.anyPartition(chance);
            producer.send(
                    partition,
                    () -> traffic.batch(unit, partition, chance.between(1, 4), chance),
                    () -> step(() -> send(unit, batches - 1)),
                    () -> producer.abort(unit, this::next));
        }

        private void sendBurst(Unit unit, Topic.Partition partition, int size, int left) {
            if (left == 0) {
                finish(unit, 2, outcome -> stage.count("transactions " + Sizes.band(size) + " " + outcome));
                return;
            }
            int count = Math.min(left, Records.MAX_BATCH);
            producer.sendPatiently(
                    partition,
                    () -> traffic.batch(unit, partition, count, chance),
                    () -> sendBurst(unit, partition, size, left - count));
        }

        private void finish(Unit unit, int abortsOneIn, Consumer<String> outcomes) {
            Function<String, Runnable> ended = outcome -> () -> {
                outcomes.accept(outcome);
                next();
            };
            if (isOver() && chance.oneIn(3)) {
                stage.count("transactions left to their timeout");
                end();
            } else if (chance.oneIn(abortsOneIn)) {
                producer.abort(unit, ended.apply("aborted"));
            } else {
                producer.commit(unit, ended.apply("committed"));
            }
        }
    }
}

package io.corduroy.simulation.kafka;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.simulation.groups.GroupWorkload;
import io.corduroy.simulation.records.FencingModel;
import io.corduroy.simulation.records.Write;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The Produce requests of one producer ID and epoch, with at most one batch per partition in flight. */
final class Appender {

    enum Result {
        STORED,
        /** Every attempt was rejected. */
        REJECTED,
        /** The producer gave up, as after {@code delivery.timeout.ms}. */
        UNKNOWN,
        FENCED
    }

    private static final List<Integer> ATTEMPTS = List.of(1, 3, 10, 100);

    private final KafkaStage stage;
    private final KafkaClient client;
    private final FencingModel.Identity identity;
    private final boolean transactional;
    private final Map<Topic.Partition, Integer> sequences = new HashMap<>();

    Appender(KafkaStage stage, KafkaClient client, FencingModel.Identity identity, boolean transactional) {
        this.transactional = transactional;
        this.stage = stage;
        this.client = client;
        this.identity = identity;
    }

    /** After any result but {@code STORED}, the producer needs a new epoch. */
    void append(Topic.Partition partition, List<Write> writes, boolean mayGiveUp, Consumer<Result> next) {
        int sequence = sequences.merge(partition, writes.size(), Integer::sum) - writes.size();
        ByteBuffer batch = Records.batchOf(writes, stage.world.nowMs());
        KafkaClient.Command command = (session, id) -> new ClientFrame.Append(
                partition.log(),
                id,
                partition.destinationId(),
                identity.producerId(),
                identity.epoch(),
                sequence,
                batch.slice(),
                false,
                transactional);
        attempt(partition, writes, command, mayGiveUp ? client.chance.pick(ATTEMPTS) : Integer.MAX_VALUE, false, next);
    }

    private void attempt(
            Topic.Partition partition,
            List<Write> writes,
            KafkaClient.Command command,
            int attemptsLeft,
            boolean mayBeStored,
            Consumer<Result> next) {
        client.change(partition.log(), command, response -> {
            boolean doubtful =
                    mayBeStored || (response.isRetriable() && !response.failedWith(ErrorCode.RESOURCE_EXHAUSTED));
            Consumer<Result> fail = result -> {
                if (!doubtful) {
                    writes.forEach(Write::onRejected);
                }
                next.accept(result);
            };
            if (response.isRetriable() && !stage.isCalm() && attemptsLeft <= 1) {
                fail.accept(doubtful ? Result.UNKNOWN : Result.REJECTED);
                return;
            }
            Runnable again = () -> attempt(partition, writes, command, attemptsLeft - 1, doubtful, next);
            stage.expect(client, response, ServerFrame.Appended.class, again, appended -> {
                stage.count("batches " + appended.status());
                switch (appended.status()) {
                    case STORED, DUPLICATE -> {
                        if (Records.batchOf(writes, 0).remaining() > GroupWorkload.RECORD_BYTES) {
                            stage.count("batches that expand beyond a log record");
                        }
                        for (int i = 0; i < writes.size(); i++) {
                            partition.model().onStored(writes.get(i), appended.baseOffset() + i, response.epoch());
                        }
                        next.accept(Result.STORED);
                    }
                    case STALE_EPOCH, NOT_IN_TRANSACTION -> fail.accept(Result.FENCED);
                    default -> stage.violated("a valid batch of " + client.name + " got " + appended.status());
                }
            });
        });
    }
}

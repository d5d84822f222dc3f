package io.corduroy.simulation.kafka;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.KafkaTransactionName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.transaction.TransactionRequest;
import io.corduroy.simulation.records.FencingModel;
import io.corduroy.simulation.records.PartitionModel;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Deletes records of one stream, as DeleteRecords does, and rolls back other clients' transactions. */
final class Operator {

    private static final long LONGEST_PAUSE_US = 1_500_000;

    private final KafkaStage stage;
    private final KafkaClient client;
    private final List<Topic.Partition> trimmed;
    private final List<TransactionalProducer.Id> ids;

    Operator(KafkaStage stage, List<Topic.Partition> trimmed, List<TransactionalProducer.Id> ids) {
        this.stage = stage;
        this.trimmed = trimmed;
        this.ids = ids;
        client = new KafkaClient(stage, "operator");
    }

    void next() {
        client.after(client.chance.between(0L, LONGEST_PAUSE_US), () -> {
            if (stage.isCalm()) {
                client.kill();
            } else if (!trimmed.isEmpty() && !client.chance.oneIn(4)) {
                trim(client.chance.pick(trimmed));
            } else if (!ids.isEmpty()) {
                rollBack(client.chance.pick(ids));
            } else {
                next();
            }
        });
    }

    private void trim(Topic.Partition partition) {
        PartitionModel.Known known = partition.model().known();
        long before = client.chance.oneIn(2) ? known.end() : client.chance.between(0L, known.end());
        Map<String, String> arguments =
                new TreeMap<>(Map.of("name", partition.topic().name.name(), "before", String.valueOf(before)));
        partition.model().onDeletionRequested(before);
        run(
                partition.log(),
                AdminVerb.STREAM_TRIM,
                arguments,
                response -> response.as(ServerFrame.Rows.class).ifPresent(result -> {
                    long start = Long.parseLong(result.rows().get(0).getOrDefault("start-offset", ""));
                    partition.model().onDeleted(known, before, start, response.epoch());
                    stage.count(start < before ? "deletions stopped by a transaction" : "deletions");
                }));
    }

    private void rollBack(TransactionalProducer.Id id) {
        FencingModel.Identity before = id.model().newest();
        id.model().onRaiseRequested();
        run(
                stage.homeOf(TransactionRequest.placementName(id.name())),
                AdminVerb.TRANSACTION_ROLLBACK,
                Map.of("branch", KafkaTransactionName.of(id.name())),
                response -> response.as(ServerFrame.Rows.class).ifPresent(result -> {
                    id.model().onRaiseAnswered();
                    if (!result.rows().isEmpty()) {
                        stage.count("rollbacks by the operator");
                        id.model().onRolledBack(before);
                    }
                }));
    }

    private void run(int log, AdminVerb verb, Map<String, String> arguments, Consumer<Response> ended) {
        client.request(log, id -> new ClientFrame.Admin(log, id, verb.key(), arguments), response -> {
            response.as(ServerFrame.Failed.class)
                    .ifPresent(failed -> stage.count(verb.key() + " failed with " + failed.code()));
            ended.accept(response);
            next();
        });
    }
}

package io.corduroy.simulation.kafka;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.transaction.Caller;
import io.corduroy.protocol.transaction.TopicPartitions;
import io.corduroy.protocol.transaction.TransactionCodec;
import io.corduroy.protocol.transaction.TransactionRequest;
import io.corduroy.protocol.transaction.TransactionResponse;
import io.corduroy.simulation.records.FencingModel;
import io.corduroy.simulation.records.FencingModel.Identity;
import io.corduroy.simulation.records.Unit;
import io.corduroy.simulation.records.Write;
import io.corduroy.simulation.world.Chance;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The requests of one process with a transactional ID, in the order in which Kafka's Java producer sends them. */
final class TransactionalProducer {

    /** A transactional ID and its producers' {@code transaction.timeout.ms}. */
    record Id(String name, int timeoutMs, FencingModel model) {

        private static final List<Integer> TIMEOUTS_MS = List.of(300, 1_500, 1_500, 6_000);

        static Id named(String name, KafkaStage stage, Chance chance) {
            return new Id(name, chance.pick(TIMEOUTS_MS), new FencingModel(stage, name));
        }

        /** The same with time for a large transaction. */
        Id patient() {
            return new Id(name, 10_000, model);
        }
    }

    private static final Identity NO_IDENTITY = new Identity(Caller.NONE, Caller.NONE);

    private final KafkaStage stage;
    private final KafkaClient client;
    private final Id id;
    private final int coordinator;
    private final Runnable fenced;
    private final Set<Object> added = new HashSet<>();
    private Identity identity = NO_IDENTITY;
    private Appender appender;
    private long initializedUs;
    private long openSinceUs = Long.MAX_VALUE;
    private boolean needsNewEpoch;

    /** @param fenced runs instead of a call's continuation, and ends the producer */
    TransactionalProducer(KafkaStage stage, KafkaClient client, Id id, Runnable fenced) {
        this.stage = stage;
        this.client = client;
        this.id = id;
        this.fenced = fenced;
        coordinator = stage.homeOf(TransactionRequest.placementName(id.name));
        appender = new Appender(stage, client, identity, true);
    }

    /** InitProducerId; with an identity, it asks for the next epoch (KIP-360). */
    void init(Runnable next) {
        Identity before = id.model.newest();
        Call call = new Call(coordinator, caller -> new TransactionRequest.Init(caller, id.timeoutMs));
        call.raisesEpoch = true;
        call.send(response -> {
            identity = new Identity(
                    response.id().producer().id(), response.id().producer().epoch());
            id.model.onInitialized(before, identity);
            initializedUs = stage.nowUs();
            appender = new Appender(stage, client, identity, true);
            needsNewEpoch = false;
            openSinceUs = Long.MAX_VALUE;
            next.run();
        });
    }

    Unit begin() {
        Unit unit = stage.model.begin(id.name + " in epoch " + identity.epoch());
        id.model.onBegun(identity, unit);
        added.clear();
        return unit;
    }

    /** @param failed runs if the transaction must be aborted */
    void send(Topic.Partition partition, Supplier<List<Write>> writes, Runnable next, Runnable failed) {
        send(partition, writes, true, next, failed);
    }

    /** The same without ever giving up. */
    void sendPatiently(Topic.Partition partition, Supplier<List<Write>> writes, Runnable next) {
        send(partition, writes, false, next, () -> {});
    }

    private void send(
            Topic.Partition partition,
            Supplier<List<Write>> writes,
            boolean mayGiveUp,
            Runnable next,
            Runnable failed) {
        TopicPartitions named = new TopicPartitions(partition.topic().name.name(), List.of(partition.index()));
        add(partition, partition.log(), List.of(named), () -> {
            boolean zombie = id.model.isReplaced(identity);
            appender.append(partition, writes.get(), mayGiveUp, result -> {
                switch (result) {
                    case STORED -> {
                        requireNoZombie(zombie, "a batch");
                        next.run();
                    }
                    case FENCED -> onFenced();
                    case REJECTED, UNKNOWN -> {
                        needsNewEpoch = true;
                        failed.run();
                    }
                }
            });
        });
    }

    /** AddOffsetsToTxn and TxnOffsetCommit. */
    void sendOffsets(GroupRequest commit, Consumer<GroupError> next) {
        int log = stage.homeOf(GroupRequest.placementName(commit.group()));
        add(commit.group(), log, List.of(), () -> {
            boolean zombie = id.model.isReplaced(identity);
            new Call(log, caller -> new TransactionRequest.CommitOffsets(caller, commit)).send(response -> {
                requireNoZombie(zombie && response.succeeded(), "offsets");
                next.accept(response.groupError());
            });
        });
    }

    private void add(Object member, int log, List<TopicPartitions> topics, Runnable next) {
        if (!added.add(member)) {
            next.run();
            return;
        }
        boolean zombie = id.model.isFenced(identity);
        openSinceUs = Math.min(openSinceUs, stage.nowUs());
        new Call(coordinator, caller -> new TransactionRequest.Add(caller, List.of(log), topics)).send(response -> {
            requireNoZombie(zombie, "a partition");
            next.run();
        });
    }

    private void requireNoZombie(boolean zombie, String what) {
        if (zombie) {
            stage.violated("zombie write: " + id.name + " with " + identity + " adds " + what + " after "
                    + id.model.newest() + " was initialized");
        }
    }

    /** Like Flink, it sometimes commits from a new connection, and repeats a commit that has succeeded. */
    void commit(Unit unit, Runnable next) {
        if (client.chance.oneIn(20)) {
            client.reconnect();
        }
        unit.onCommitRequested();
        Call call = new Call(coordinator, caller -> new TransactionRequest.End(caller, true));
        call.withoutEffect = unit.isCommitted() ? () -> {} : () -> unit.onAborted("refused");
        call.send(response -> {
            stage.count(unit.isCommitted() ? "commits confirmed after their effect" : "commits confirmed");
            unit.onCommitConfirmed();
            openSinceUs = Long.MAX_VALUE;
            if (client.chance.oneIn(15)) {
                client.reconnect();
                commit(unit, next);
            } else {
                next.run();
            }
        });
    }

    void abort(Unit unit, Runnable next) {
        unit.onAborted("aborted by its producer");
        new Call(coordinator, caller -> new TransactionRequest.End(caller, false)).send(response -> {
            stage.count("aborts confirmed");
            // An abort also succeeds after a timeout, which has raised the epoch and so fences the next request.
            if (!id.model.mayHaveTimedOut(openSinceUs, id.timeoutMs * 1_000L)) {
                openSinceUs = Long.MAX_VALUE;
            }
            if (needsNewEpoch) {
                init(next);
            } else {
                next.run();
            }
        });
    }

    private void onFenced() {
        id.model.onFenced(identity, initializedUs, openSinceUs, id.timeoutMs * 1_000L);
        fenced.run();
    }

    /** One request with its repetitions. */
    private final class Call {
        private final int log;
        private final Function<Caller, TransactionRequest> request;
        boolean raisesEpoch;
        /** Runs if the producer is fenced, and no attempt can have had an effect. */
        Runnable withoutEffect = () -> {};

        private boolean doubtful;

        Call(int log, Function<Caller, TransactionRequest> request) {
            this.log = log;
            this.request = request;
        }

        /** Continues after a success or an error of the group. */
        void send(Consumer<TransactionResponse> next) {
            Identity own = identity;
            if (raisesEpoch) {
                id.model.onRaiseRequested();
            }
            KafkaClient.Command command = (session, requestId) -> {
                Caller caller =
                        new Caller(id.name, own.producerId(), own.epoch(), session.number, session.acceptedMs());
                return new ClientFrame.TransactionCall(log, requestId, TransactionCodec.encode(request.apply(caller)));
            };
            client.change(log, command, response -> {
                doubtful |= response.isRetriable();
                stage.expect(
                        client,
                        response,
                        ServerFrame.TransactionReply.class,
                        () -> send(next),
                        reply -> onResponse(TransactionCodec.response(Response.copy(reply.response())), next));
            });
        }

        private void onResponse(TransactionResponse response, Consumer<TransactionResponse> next) {
            stage.count("transaction calls with " + response.error());
            switch (response.error()) {
                case NONE, GROUP_ERROR -> {
                    if (raisesEpoch) {
                        id.model.onRaiseAnswered();
                    }
                    next.accept(response);
                }
                case STALE_CONNECTION -> {
                    client.reconnect();
                    client.retry(() -> send(next));
                }
                case CONCURRENT_TRANSACTIONS, NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE -> {
                    doubtful = true;
                    client.retry(() -> send(next));
                }
                case PRODUCER_FENCED -> {
                    if (!doubtful) {
                        withoutEffect.run();
                    }
                    onFenced();
                }
                default ->
                    stage.violated("a valid request of " + client.name + " got " + response.error() + ": "
                            + request.apply(new Caller(id.name, identity.producerId(), identity.epoch(), 0, 0)));
            }
        }
    }
}

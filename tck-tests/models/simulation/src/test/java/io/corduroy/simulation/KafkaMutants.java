package io.corduroy.simulation;

import io.corduroy.broker.PartitionMessage;
import io.corduroy.broker.kafka.TransactionStep;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.Append;
import io.corduroy.protocol.frame.ClientFrame.Command;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupWriter;
import io.corduroy.protocol.transaction.Caller;
import io.corduroy.protocol.transaction.TransactionCodec;
import io.corduroy.protocol.transaction.TransactionRequest;
import io.corduroy.protocol.transaction.TransactionRequest.Add;
import io.corduroy.protocol.transaction.TransactionRequest.CommitOffsets;
import io.corduroy.protocol.transaction.TransactionRequest.End;
import io.corduroy.protocol.transaction.TransactionRequest.Init;
import io.corduroy.protocol.value.AppendStatus;
import io.corduroy.simulation.node.Mutant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Nodes that break a rule of Kafka transactions, compaction or DeleteRecords. */
final class KafkaMutants {

    private KafkaMutants() {}

    static Mutant endsEveryTransactionWith(boolean commit) {
        return changingCalls(End.class, end -> new End(end.caller(), commit));
    }

    /** Tells other log partitions to abort what the coordinator has committed. */
    static Mutant tearsTransactions() {
        return new Mutant() {
            @Override
            public PartitionMessage between(PartitionMessage message) {
                return message instanceof PartitionMessage.Kafka kafka
                                && kafka.step().kind() == TransactionStep.Kind.COMMIT
                        ? new PartitionMessage.Kafka(kafka.from(), aborting(kafka.step()))
                        : message;
            }
        };
    }

    private static TransactionStep aborting(TransactionStep step) {
        return new TransactionStep(TransactionStep.Kind.ABORT, step.producerId(), step.epoch(), step.number());
    }

    static Mutant readsUncommitted() {
        return changing(
                ClientFrame.Read.class,
                read -> new ClientFrame.Read(
                        read.partition(),
                        read.requestId(),
                        read.destinationId(),
                        read.readerId(),
                        read.offset(),
                        read.maxBytes(),
                        read.waitMs(),
                        read.selector(),
                        false,
                        true,
                        false,
                        Optional.empty()));
    }

    static Mutant forgetsWaitingReads() {
        return intercepting((command, partition) -> {
            if (!(command instanceof ClientFrame.Read read && read.waitMs() == 60_000 && read.offset() > 0)) {
                partition.accept(command);
            }
        });
    }

    static Mutant storesBatchesOutsideTheirTransaction() {
        return changing(Append.class, append -> plain(append, append.producerId()));
    }

    static Mutant storesRepeatedBatches() {
        return changing(Append.class, append -> append.transactional() ? append : plain(append, Append.NO_PRODUCER));
    }

    private static Append plain(Append append, long producerId) {
        return new Append(
                append.partition(),
                append.requestId(),
                append.destinationId(),
                producerId,
                append.producerEpoch(),
                append.baseSequence(),
                append.messages(),
                false,
                false);
    }

    static Mutant reportsOffsetZeroForRepeatedBatches() {
        return new Mutant() {
            @Override
            public void onFrame(ServerFrame frame, Consumer<ServerFrame> client) {
                client.accept(
                        frame instanceof ServerFrame.Appended appended && appended.status() == AppendStatus.DUPLICATE
                                ? new ServerFrame.Appended(
                                        frame.partition(), frame.requestId(), appended.status(), 0, 0, -1)
                                : frame);
            }
        };
    }

    /** As Kafka does without KIP-890. */
    static Mutant acceptsLateRequests() {
        return changingCallers(request -> true, KafkaMutants::onTheNewestConnection);
    }

    private static Caller onTheNewestConnection(Caller caller) {
        return new Caller(caller.transactionalId(), caller.producerId(), caller.epoch(), 1L << 50, 1L << 50);
    }

    /** Takes the requests of a zombie for those of its successor. */
    static Mutant fencesNoProducer() {
        Map<String, Integer> epochs = new HashMap<>();
        return changingCallers(
                request -> !(request instanceof Init),
                caller -> new Caller(
                        caller.transactionalId(),
                        caller.producerId(),
                        epochs.merge(caller.transactionalId(), caller.epoch(), Math::max),
                        caller.connection(),
                        caller.connectedMs()));
    }

    static Mutant timesOutAfter(int timeoutMs) {
        return changingCalls(Init.class, init -> new Init(init.caller(), timeoutMs));
    }

    /** Commits another offset than the processor has sent. */
    static Mutant shiftsTransactionalOffsets(int distance) {
        return changingCalls(CommitOffsets.class, request -> {
            GroupOffset sent = request.commit().offsets().get(0);
            GroupOffset shifted =
                    new GroupOffset(sent.topic(), sent.partition(), "", sent.offset() + distance, sent.metadata(), 0);
            return new CommitOffsets(request.caller(), request.commit().withOffsets(List.of(shifted)));
        });
    }

    static Mutant commitsOffsetsBeforeTheirTransaction() {
        return intercepting((command, partition) -> {
            if (command instanceof ClientFrame.TransactionCall call
                    && requestOf(call) instanceof CommitOffsets offsets) {
                partition.accept(
                        new ClientFrame.GroupCall(call.partition(), 1L << 40, GroupWriter.encode(offsets.commit())));
            }
            partition.accept(command);
        });
    }

    /** Creates compacted streams with other settings than were asked for. */
    static Mutant compactsWith(Map<String, String> settings) {
        return changingArguments(arguments -> "true".equals(arguments.get("compact")), settings);
    }

    static Mutant deletesAllRecords() {
        return changingArguments(arguments -> arguments.containsKey("before"), Map.of("before", "latest"));
    }

    static Mutant deletesNoRecords() {
        return changingArguments(arguments -> arguments.containsKey("before"), Map.of("before", "0"));
    }

    static Mutant hidesAKeyFromWildcardSubscribers() {
        return changing(
                ClientFrame.OpenConsumer.class,
                open -> new ClientFrame.OpenConsumer(
                        open.partition(),
                        open.requestId(),
                        open.consumerId(),
                        open.sessionId(),
                        open.destinationId(),
                        open.subscription(),
                        open.subscription().kind() == SubscriptionSpec.Kind.SHARED_DURABLE
                                ? "JMSXGroupID <> 'key 1'"
                                : open.selector(),
                        open.credit(),
                        open.mode(),
                        open.held(),
                        open.redelivery()));
    }

    private static Mutant changingArguments(Predicate<Map<String, String>> which, Map<String, String> changes) {
        return changing(ClientFrame.Admin.class, admin -> {
            Map<String, String> arguments = new TreeMap<>(admin.arguments());
            if (which.test(arguments)) {
                arguments.putAll(changes);
            }
            return new ClientFrame.Admin(admin.partition(), admin.requestId(), admin.verb(), arguments);
        });
    }

    private static Mutant changingCallers(Predicate<TransactionRequest> which, UnaryOperator<Caller> change) {
        return changingCalls(TransactionRequest.class, request -> {
            if (!which.test(request)) {
                return request;
            } else if (request instanceof Init init) {
                return new Init(change.apply(init.caller()), init.timeoutMs());
            } else if (request instanceof Add add) {
                return new Add(change.apply(add.caller()), add.participants(), add.topics());
            } else if (request instanceof End end) {
                return new End(change.apply(end.caller()), end.commit());
            }
            CommitOffsets offsets = (CommitOffsets) request;
            return new CommitOffsets(change.apply(offsets.caller()), offsets.commit());
        });
    }

    private static <T extends TransactionRequest> Mutant changingCalls(Class<T> type, UnaryOperator<T> change) {
        return changing(ClientFrame.TransactionCall.class, call -> {
            TransactionRequest request = requestOf(call);
            return type.isInstance(request)
                    ? new ClientFrame.TransactionCall(
                            call.partition(),
                            call.requestId(),
                            TransactionCodec.encode(change.apply(type.cast(request))))
                    : call;
        });
    }

    private static TransactionRequest requestOf(ClientFrame.TransactionCall call) {
        return TransactionCodec.request(call.request().slice());
    }

    private static <T extends Command> Mutant changing(Class<T> type, UnaryOperator<T> change) {
        return intercepting((command, partition) ->
                partition.accept(type.isInstance(command) ? change.apply(type.cast(command)) : command));
    }

    private static Mutant intercepting(BiConsumer<Command, Consumer<Command>> interceptor) {
        return new Mutant() {
            @Override
            public void onCommand(Command command, Consumer<Command> partition, Consumer<ServerFrame> client) {
                interceptor.accept(command, partition);
            }
        };
    }
}

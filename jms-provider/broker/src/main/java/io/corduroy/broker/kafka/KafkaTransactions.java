package io.corduroy.broker.kafka;

import io.corduroy.broker.access.Permissions;
import io.corduroy.broker.access.Right;
import io.corduroy.broker.access.TransactionalIdRules;
import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.group.GroupCoordinator;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.limit.MemoryLimits;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.kafka.TransactionalIds;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.transaction.TransactionCodec;
import io.corduroy.protocol.transaction.TransactionError;
import io.corduroy.protocol.transaction.TransactionRequest;
import io.corduroy.protocol.transaction.TransactionRequest.Add;
import io.corduroy.protocol.transaction.TransactionRequest.CommitOffsets;
import io.corduroy.protocol.transaction.TransactionRequest.Describe;
import io.corduroy.protocol.transaction.TransactionRequest.End;
import io.corduroy.protocol.transaction.TransactionRequest.Init;
import io.corduroy.protocol.transaction.TransactionRequest.ListIds;
import io.corduroy.protocol.transaction.TransactionRequest.ListProducers;
import io.corduroy.protocol.transaction.TransactionResponse;
import io.corduroy.protocol.transaction.TransactionView;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks the requests about Kafka transactions, and passes them and the steps of other partitions to their handlers. */
public final class KafkaTransactions implements LeaderTask {
    private static final int MAX_ID_LENGTH = 1_024;
    private static final int MAX_REQUEST_BYTES = 1 << 20;
    private static final int PAGE_BYTES = 512 << 10;

    private final int partition;
    private final PartitionState state;
    private final Journal journal;
    private final PartitionEffects shell;
    private final BooleanSupplier hasLease;
    private final IdCoordinator coordinator;
    private final KafkaParticipant participant;

    /** Steps from this partition to itself. */
    private final ArrayDeque<TransactionStep> local = new ArrayDeque<>();

    /** @param hasLease whether no other replica can have become the leader */
    public KafkaTransactions(
            PartitionContext context,
            GroupCoordinator groups,
            MemoryLimits limits,
            TransactionStep.Sender others,
            BooleanSupplier hasLease) {
        this.partition = context.partition();
        this.state = context.state();
        this.journal = context.journal();
        this.shell = context.shell();
        this.hasLease = hasLease;
        TransactionStep.Sender sender = (to, step) -> {
            if (to == partition) {
                local.add(step);
            } else {
                others.send(to, step);
            }
        };
        coordinator = new IdCoordinator(partition, context.config().memoryBytes(), state, journal, sender);
        participant = new KafkaParticipant(
                context.config().memoryBytes(), state.joinedProducers(), journal, groups, limits, sender);
    }

    /** This replica leads, and has applied its whole log. */
    public void onEpochStarted() {
        coordinator.onEpochStarted();
        participant.onEpochStarted();
    }

    /** Aborts the open transaction of an ID and fences its producer. Returns false if the ID has none here. */
    public boolean abort(String transactionalId) {
        return coordinator.abort(transactionalId);
    }

    public void onCall(AttachedClient client, ClientFrame.TransactionCall call) {
        AttachedClient.LinkSide link = client.link;
        long requestId = call.requestId();
        if (call.request().remaining() > MAX_REQUEST_BYTES) {
            link.failed(
                    requestId,
                    ErrorCode.INVALID_ARGUMENT,
                    "a transaction request is limited to " + MAX_REQUEST_BYTES + " bytes");
            return;
        }
        TransactionRequest request;
        try {
            request = TransactionCodec.request(call.request().slice());
        } catch (IllegalArgumentException e) {
            link.failed(requestId, ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
            return;
        }
        Consumer<TransactionResponse> reply = response ->
                link.send(new ServerFrame.TransactionReply(partition, requestId, TransactionCodec.encode(response)));
        TransactionError error = check(client, request);
        if (error != TransactionError.NONE) {
            reply.accept(TransactionResponse.of(error));
        } else if (request instanceof Init init) {
            coordinator.init(init, client.info.user(), reply);
        } else if (request instanceof Add add) {
            coordinator.add(add, reply);
        } else if (request instanceof End end) {
            coordinator.end(end, reply);
        } else if (request instanceof CommitOffsets offsets) {
            TransactionResponse response = participant.commitOffsets(client, offsets);
            journal.whenApplied(() -> reply.accept(response));
        } else {
            reply.accept(query(client, request));
        }
    }

    // Checks

    private TransactionError check(AttachedClient client, TransactionRequest request) {
        if (!hasLease
                .getAsBoolean()) { // a deposed leader could confirm the next transaction with the last one's outcome
            return TransactionError.NOT_COORDINATOR;
        } else if (request instanceof Init init) {
            return checkUse(client, init.caller().transactionalId());
        } else if (request instanceof Add add) {
            TransactionError error = checkUse(client, add.caller().transactionalId());
            return error == TransactionError.NONE ? checkParticipants(client, add) : error;
        } else if (request instanceof End end) {
            return checkUse(client, end.caller().transactionalId());
        } else if (request instanceof Describe describe) {
            return checkName(describe.transactionalId());
        } else if (request instanceof CommitOffsets offsets) {
            return offsets.commit().operation() == GroupRequest.Operation.COMMIT
                    ? checkRight(
                            client, offsets.caller().transactionalId(), true) // only its coordinator knows the owner
                    : TransactionError.INVALID_REQUEST;
        }
        return TransactionError.NONE;
    }

    private TransactionError checkName(String transactionalId) {
        if (transactionalId.isEmpty() || transactionalId.length() > MAX_ID_LENGTH) {
            return TransactionError.INVALID_REQUEST;
        }
        return shell.partitionOf(TransactionRequest.placementName(transactionalId)) == partition
                ? TransactionError.NONE
                : TransactionError.NOT_COORDINATOR;
    }

    private TransactionError checkUse(AttachedClient client, String transactionalId) {
        TransactionError error = checkName(transactionalId);
        if (error != TransactionError.NONE) {
            return error;
        }
        TransactionView view = coordinator.get(transactionalId);
        return checkRight(client, transactionalId, view == null || client.access.isOwner(view.owner()));
    }

    private TransactionError checkRight(AttachedClient client, String transactionalId, boolean isOwn) {
        Optional<String> denial =
                TransactionalIdRules.denialToUse(client.access.permissions(state), transactionalId, isOwn);
        return audit(client, denial, TransactionError.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
    }

    private TransactionError checkParticipants(AttachedClient client, Add add) {
        int count = Math.max(shell.partitionCount(), shell.createdPartitionCount());
        if (add.participants().isEmpty() || add.participants().stream().anyMatch(each -> each < 1 || each > count)) {
            return TransactionError.INVALID_REQUEST;
        }
        if (add.topics().stream()
                .anyMatch(each -> each.topic().isEmpty() || each.topic().length() > DestinationName.MAX_NAME_LENGTH)) {
            return TransactionError.INVALID_REQUEST;
        }
        Permissions user = client.access.permissions(state);
        Optional<String> denial = add.topics().stream()
                .flatMap(each -> user.denial(Right.SEND, topic(each.topic())).stream())
                .findFirst();
        return audit(client, denial, TransactionError.TOPIC_AUTHORIZATION_FAILED);
    }

    private static DestinationName topic(String name) {
        return new DestinationName(DestinationName.Kind.TOPIC, name);
    }

    private TransactionError audit(AttachedClient client, Optional<String> denial, TransactionError error) {
        denial.ifPresent(text -> client.access.auditDenial("Kafka transaction", text, journal.nowMs()));
        return denial.isPresent() ? error : TransactionError.NONE;
    }

    // Queries

    private TransactionResponse query(AttachedClient client, TransactionRequest request) {
        if (request instanceof ListIds list) {
            return list(client, list.after());
        } else if (request instanceof ListProducers list) {
            return producers(client, state.destination(list.destinationId()));
        }
        TransactionView view = state.transactionalIds().get(((Describe) request).transactionalId());
        if (view == null) {
            return TransactionResponse.of(TransactionError.TRANSACTIONAL_ID_NOT_FOUND);
        }
        return sees(client, view)
                ? TransactionResponse.ofIds(List.of(view))
                : TransactionResponse.of(TransactionError.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
    }

    private boolean sees(AttachedClient client, TransactionView view) {
        return TransactionalIdRules.sees(
                client.access.permissions(state), view.transactionalId(), client.access.isOwner(view.owner()));
    }

    private TransactionResponse list(AttachedClient client, String after) {
        List<TransactionView> page = new ArrayList<>();
        long bytes = 0;
        for (TransactionView view : state.transactionalIds().after(after)) {
            if (bytes >= PAGE_BYTES) {
                break;
            }
            if (sees(client, view)) {
                page.add(view.withoutTopics());
                bytes += TransactionalIds.bytesOf(page.get(page.size() - 1));
            }
        }
        return TransactionResponse.ofIds(page);
    }

    private TransactionResponse producers(AttachedClient client, @Nullable Destination stream) {
        if (stream == null) {
            return TransactionResponse.ofProducers(List.of());
        }
        Optional<String> denial = client.access.permissions(state).denialToSee(stream.name());
        TransactionError error = audit(client, denial, TransactionError.TOPIC_AUTHORIZATION_FAILED);
        return error == TransactionError.NONE
                ? TransactionResponse.ofProducers(state.batches().describeProducers(stream))
                : TransactionResponse.of(error);
    }

    // Steps and time

    /** Handles a step from a log partition. */
    public void onStep(int from, TransactionStep step) {
        switch (step.kind()) {
            case JOIN -> participant.onJoin(from, step);
            case COMMIT, ABORT -> participant.onOutcome(from, step);
            case JOINED, ENDED -> coordinator.onConfirmed(from, step);
            case ASK -> coordinator.onAsked(from, step);
        }
    }

    /** Handles timeouts, repeats unconfirmed steps, and runs the steps that this partition has sent to itself. */
    @Override
    public boolean run(Conditions conditions) {
        coordinator.run();
        participant.run(conditions.isPagingBehind());
        while (!local.isEmpty()) {
            onStep(partition, local.remove());
        }
        return false;
    }

    @Override
    public long nextDueMs() {
        return Math.min(coordinator.nextDueMs(), participant.nextDueMs());
    }
}

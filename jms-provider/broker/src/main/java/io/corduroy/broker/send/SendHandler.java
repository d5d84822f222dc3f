package io.corduroy.broker.send;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.attachment.TransactionDraft;
import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.connection.TrafficTable;
import io.corduroy.broker.destination.AdmissionControl;
import io.corduroy.broker.destination.ArrivalKind;
import io.corduroy.broker.destination.DestinationDeleter;
import io.corduroy.broker.destination.DestinationPlacement;
import io.corduroy.broker.destination.ExceededLimit;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.limit.MemoryLimits;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.SendRecipients;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.client.ProducerSequences;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.MessageLoad;
import io.corduroy.broker.state.destination.Recipients;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.duplicate.DuplicateId;
import io.corduroy.broker.state.duplicate.SentId;
import io.corduroy.broker.transaction.TransactionHandler;
import io.corduroy.log.Durability;
import io.corduroy.log.LogFullException;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.OpenProducer;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.frame.ClientFrame.SendChunk;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Opens producers, and validates, deduplicates, appends and confirms their sends. */
public final class SendHandler implements LeaderTask {
    private static final String REFUSED_BEFORE = "the first attempt of this send was rejected";

    private final int partition;
    private final PartitionState state;
    private final Journal journal;
    private final TransactionHandler transactions;
    private final AdmissionControl quotas;
    private final MemoryLimits limits;
    private final NumberMap<ProducerProgress> producers = new NumberMap<>();
    private final ConfirmationBatcher confirmations;
    private final SendChecks checks;
    private final SendRules rules;
    private final LogChoice logs;
    private final LargeSends large;
    private final BatchAppendHandler appends;
    private final RunAppender runs;
    private final DuplicateChecks duplicates;
    private final DuplicateIdLimit duplicateIds;
    private final PatternGroups patternGroups;
    private final BlockedProducers blocked;
    private final RoomCheckHandler overflows;
    private final TrafficTable traffic;

    public SendHandler(
            PartitionContext context,
            DestinationDeleter deletions,
            DestinationPlacement placement,
            AdmissionControl quotas,
            TransactionHandler transactions,
            AttachedClients clients,
            MemoryLimits limits) {
        this.limits = limits;
        this.partition = context.partition();
        this.state = context.state();
        this.journal = context.journal();
        this.transactions = transactions;
        this.quotas = quotas;
        this.blocked = new BlockedProducers(journal, quotas);
        this.traffic = clients.traffic();
        this.checks = new SendChecks(context, deletions);
        this.overflows = new RoomCheckHandler(state, journal, quotas, limits, checks, blocked);
        this.appends = new BatchAppendHandler(context, checks, quotas, limits, traffic);
        this.duplicates = new DuplicateChecks(state);
        this.duplicateIds = new DuplicateIdLimit(partition, state, journal, limits);
        this.patternGroups = new PatternGroups(partition, state, journal);
        this.large = new LargeSends(partition, context.config(), journal, clients, limits);
        this.rules = new SendRules(placement, large);
        this.runs = new RunAppender(journal, checks, rules, quotas, limits);
        this.logs = new LogChoice(state, journal, patternGroups);
        this.confirmations = new ConfirmationBatcher((progress, first, last) -> {
            AttachedClient client = clients.find(progress.producer.client().instance());
            if (client != null) {
                client.link.send(new ServerFrame.SendConfirmed(partition, progress.producer.number(), first, last));
            }
        });
    }

    public void onOpenProducer(AttachedClient client, OpenProducer command) {
        long number = client.client().number();
        client.session(command.sessionId()); // so that it is closed, and its producer dropped, when the client is gone
        if (client.client().producer(command.sessionId()) == null) {
            boolean reopens = command.previous() != 0 && state.allowsEarlyRegistrations();
            journal.appendLingering(
                    reopens
                            ? journal.write.producerOpened(number, command.sessionId(), command.previous())
                            : journal.write.producerOpened(number, command.sessionId()));
            boolean wanted = client.link.early && !reopens && journal.mayRegisterEarly();
            ProducerSequences early =
                    state.earlyRegistrations().onOpening(client.client(), command.sessionId(), wanted);
            if (early != null) {
                client.link.send(new ServerFrame.ProducerOpened(partition, command.requestId(), early.number(), 0));
                return;
            }
        }
        AttachedClient.LinkSide link = client.link;
        journal.whenApplied(() -> {
            ProducerSequences producer = client.client().producer(command.sessionId());
            if (producer == null) {
                link.failed(command.requestId(), ErrorCode.PRODUCER_UNKNOWN, "the session was closed meanwhile");
                return;
            }
            link.send(new ServerFrame.ProducerOpened(
                    partition, command.requestId(), producer.number(), producer.lastSequence()));
        });
    }

    /** Removes a closed session and its producer from the state. */
    public void onSessionClosed(ClientState client, AttachedClient.SessionSide session) {
        if (session.decidedTransaction > 0 || client.knowsSession(session.id)) {
            journal.appendLingering(journal.write.sessionClosed(client.number(), session.id));
        }
        ProducerSequences producer = client.producer(session.id);
        ProducerProgress progress = producer == null ? null : producers.remove(producer.number());
        if (progress != null) {
            blocked.release(progress);
        }
    }

    public void onAwaitRoom(AttachedClient client, ClientFrame.AwaitRoom command) {
        blocked.onAwaitRoom(client, progressOf(client, command.producer()), command);
    }

    public void onExceedLimit(AttachedClient client, ClientFrame.ExceedLimit command) {
        ProducerProgress progress = progressOf(client, command.producer());
        BlockedProducers.Block block = progress == null ? null : progress.block;
        if (block != null) {
            overflows.onOverflow(
                    block.destination, new RoomCheckHandler.Message(block.bytes, block.selective, null, 0));
        }
        blocked.onExceedLimit(client, progress, command.requestId());
    }

    public void onCheckRoom(AttachedClient client, ClientFrame.CheckRoom command) {
        ProducerSequences producer = state.producer(command.producer());
        overflows.onCheck(
                client, producer == null || producer.client() != client.client ? null : side(producer), command);
    }

    private @Nullable ProducerProgress progressOf(AttachedClient client, long number) {
        ProducerSequences producer = state.producer(number);
        return producer == null || producer.client() != client.client ? null : producers.get(number);
    }

    /** Whether a transaction lacks sends that were blocked, and that its client will repeat. */
    public boolean hasBlocked(AttachedClient client, int session, long transaction) {
        ProducerSequences producer = client.client().producer(session);
        ProducerProgress progress = producer == null ? null : producers.get(producer.number());
        return progress != null && blocked.hasSkipped(client, progress, transaction);
    }

    /** Resumes the blocked producers for which there is room. */
    @Override
    public boolean run(Conditions conditions) {
        blocked.run();
        return false;
    }

    @Override
    public long nextDueMs() {
        return blocked.nextDueMs();
    }

    public void onAppend(AttachedClient client, ClientFrame.Append command) {
        appends.onAppend(client, command);
    }

    public void onSendChunk(AttachedClient client, SendChunk command) {
        ProducerSequences producer = state.producer(command.producer());
        if (producer == null || producer.client() != client.client) {
            client.link.send(new ServerFrame.SendRejected(
                    partition,
                    command.producer(),
                    command.sequence(),
                    ErrorCode.PRODUCER_UNKNOWN,
                    "producer " + command.producer() + " is not open here"));
            return;
        }
        ProducerProgress progress = side(producer);
        if (!blocked.skips(client, progress, 0)) {
            large.onChunk(client, progress, command);
        }
    }

    /** Drops a session's unfinished large message. */
    public void onRollback(AttachedClient client, int session) {
        ProducerSequences producer = client.client().producer(session);
        ProducerProgress progress = producer == null ? null : producers.get(producer.number());
        if (progress != null) {
            large.drop(progress);
        }
    }

    public void onSend(AttachedClient client, Send send) {
        ForeignHeader foreign =
                send.isForwarded() ? null : ForeignHeader.of(send.message()).orElse(null);
        ProducerSequences producer = state.producer(send.producer());
        if (producer == null || producer.client() != client.client) {
            reject(client, send, ErrorCode.PRODUCER_UNKNOWN, "producer " + send.producer() + " is not open here");
            return;
        }
        ProducerProgress progress = side(producer);
        if (blocked.skips(client, progress, send.transaction())) {
            return;
        }
        Destination destination = state.destination(send.destinationId());
        if (duplicates.isRepeated(progress, send, destination)) {
            onRepeated(client, progress, send);
            return;
        }
        decide(client, progress, send, foreign, destination);
    }

    /**
     * Appends further sends of a run if its first one has just been stored, and returns how many.
     *
     * @param recordsBefore how many records the journal had appended before the first send arrived
     */
    public int onRestOfRun(AttachedClient client, List<Send> sends, long recordsBefore) {
        Send first = sends.get(0);
        ProducerProgress progress = progressOf(client, first.producer());
        Destination destination = state.destination(first.destinationId());
        if (progress == null
                || destination == null
                || progress.storedAtRecord <= recordsBefore
                || progress.highestDecided != first.sequence()
                || progress.openBody != null) {
            return 0;
        }

        int appended = runs.appendRest(client, progress, destination, sends);
        traffic.onSent(client, destination.id(), appended);
        return appended;
    }

    /** Refuses, drops, blocks or accepts a send that has no outcome yet. */
    private void decide(
            AttachedClient client,
            ProducerProgress progress,
            Send send,
            @Nullable ForeignHeader foreign,
            @Nullable Destination destination) {
        SendKind kind = SendKind.of(send, foreign != null, destination);
        progress.continuesSession |= progress.highestDecided == 0 && send.sequence() > 1;
        long decidedBefore = progress.highestDecided;
        progress.highestDecided = Math.max(decidedBefore, send.sequence());
        large.onSend(progress, send);
        SendRefusal refusal = destination == null
                ? null
                : checks.refusal(client, destination, rules.offerOf(client, progress, send, kind, destination));
        if (refusal != null || destination == null) {
            SendRefusal why = refusal == null ? SendChecks.unknown(send.destinationId()) : refusal;
            refuse(client, progress, send, why.code(), why.text());
            return;
        }
        String duplicateId = DuplicateChecks.duplicateIdOf(send, kind, destination);
        boolean hasDuplicateId = duplicateId != null;
        String id = hasDuplicateId ? duplicateId : DuplicateChecks.resendIdOf(send, foreign);
        if (id != null && duplicates.isKnown(kind, destination, client.info.user(), id, hasDuplicateId)) {
            onDuplicate(client, progress, send, destination, id);
            return;
        }
        Recipients recipients = new SendRecipients(state, progress.producer.client(), send);
        ExceededLimit overflow = overflow(client, progress, send, kind, destination, recipients);
        if (overflow != null && overflow.blocks() && canWait(client)) {
            if (send.sequence() > decidedBefore) {
                progress.highestDecided = decidedBefore;
                block(client, progress, send, destination, overflow);
                return;
            }
            overflow = null; // sends after this one are stored, so the client must not take them for skipped
        }
        LogKind log = logs.logFor(progress, send, destination);
        SendRefusal full = checks.noRoom(
                log, overflow, () -> admitToMemory(client, progress, send, kind, destination, log, hasDuplicateId));
        if (full != null && send.fireAndForget()) {
            overflows.onOverflow(
                    destination,
                    new RoomCheckHandler.Message(
                            large.bytesOf(progress, send),
                            overflow == null ? null : overflow.selective(),
                            log,
                            LogChoice.laneOf(send, destination, log)));
        }
        if (full != null && !(send.fireAndForget() && fitsIntoReserve(send, destination, log, hasDuplicateId))) {
            refuse(client, progress, send, full.code(), full.text());
            return;
        }
        if (!send.persistent()
                && send.transaction() == 0
                && canWait(client)
                && (full != null
                        || quotas.rejectsWithin(
                                destination, send.message().remaining(), ProducerSequences.MAX_UNCONFIRMED))) {
            client.link.send(new ServerFrame.NearLimit(partition, send.producer(), send.sequence()));
        }
        if (id != null) {
            duplicateIds.beforeAppend();
        }
        try {
            accept(client, progress, send, kind, duplicateId, destination, recipients);
        } catch (LogFullException e) {
            refuse(client, progress, send, ErrorCode.RESOURCE_EXHAUSTED, String.valueOf(e.getMessage()));
        }
    }

    private @Nullable ExceededLimit overflow(
            AttachedClient client,
            ProducerProgress progress,
            Send send,
            SendKind kind,
            Destination destination,
            Recipients gets) {
        int bytes = large.bytesOf(progress, send);
        ArrivalKind arrival = switch (kind) {
            case OWN, FOREIGN -> canWait(client) ? ArrivalKind.SEND : ArrivalKind.IMMEDIATE_SEND;
            case FORWARDED, RELAYED -> ArrivalKind.FORWARD;
        };
        return arrival == ArrivalKind.SEND
                ? blocked.overflow(progress, destination, bytes, gets)
                : quotas.overflow(destination, new AdmissionControl.Request(arrival, bytes, MessageLoad.NONE, gets));
    }

    private static boolean canWait(AttachedClient client) {
        return !client.instance.isInternal();
    }

    private void block(
            AttachedClient client, ProducerProgress progress, Send send, Destination destination, ExceededLimit why) {
        blocked.block(client, progress, destination, large.bytesOf(progress, send), why);
        blocked.skips(client, progress, send.transaction());
        reject(client, send, ErrorCode.SEND_BLOCKED, why.text());
    }

    /**
     * Confirms a duplicate without storing it. In a transaction, one duplicate means that the whole transaction was
     * sent before, so the send is rejected.
     */
    private void onDuplicate(
            AttachedClient client, ProducerProgress progress, Send send, Destination destination, String name) {
        if (send.transaction() != 0) {
            String text = "a message with the duplicate id \"" + name + "\" was sent to " + destination.name()
                    + " before; the transaction can only be rolled back";
            refuse(client, progress, send, ErrorCode.TRANSACTION_ROLLED_BACK, text);
            return;
        }
        large.drop(progress);
        confirmations.add(progress, send.sequence());
    }

    /** Records the rejection, so that a retry after later accepted sends is not mistaken for a stored message. */
    private void refuse(AttachedClient client, ProducerProgress progress, Send send, ErrorCode code, String text) {
        large.refuse(progress, send.sequence(), code);
        reject(client, send, code, text);
    }

    private void accept(
            AttachedClient client,
            ProducerProgress progress,
            Send send,
            SendKind kind,
            @Nullable String duplicateId,
            Destination destination,
            Recipients recipients) {
        boolean hasDuplicateId = duplicateId != null;
        long transaction = 0;
        TransactionDraft draft = null;
        if (send.transaction() != 0) {
            draft = transactions.draft(client, progress.producer.session(), send.transaction());
            if (draft == null) {
                refuse(
                        client,
                        progress,
                        send,
                        ErrorCode.TRANSACTION_ROLLED_BACK,
                        "the transaction is already completed");
                return;
            }
            transaction = draft.id;
        }
        traffic.onSent(client, destination.id(), 1);
        boolean repeated = transaction == 0 && send.repeated() && !destination.isQueue();
        boolean listened = repeated
                ? state.routes().any(destination, Destination::hasDurableSubscription)
                : state.routes().any(destination, each -> !each.subscriptions().isEmpty());
        boolean retained =
                LogChoice.isStored(send, destination) && destination.settings().retains();
        // Relaying a send that began before the topic moved would put it behind its session's later ones.
        boolean overtaken = destination.hasMoved() && kind != SendKind.RELAYED;
        if (transaction == 0 && (overtaken || (!listened && !retained))) {
            large.drop(progress);
            confirmations.add(progress, send.sequence()); // the topic has no subscribers
            return;
        }
        repeated |= overtaken; // a transaction must store all its sends; there, this flag keeps one from the relay
        long bytes = large.bytesOf(progress, send);
        LogKind log = logs.logFor(progress, send, destination);
        Durability durability = log == LogKind.DURABLE ? quotas.durabilityOf(destination) : Durability.WRITTEN;
        if (log == LogKind.DURABLE) {
            bytes += journal.appendMessage(send, transaction, repeated, hasDuplicateId, durability);
            progress.storedAtRecord = transaction == 0 ? journal.appendedRecords() : 0;
            if (!destination.isQueue()) {
                progress.usesLogFor(destination.id(), state);
            } else if (transaction == 0 && destination.owner() != 0) {
                markFirstReply(destination, destination.durableLane(send.priority()));
            }
        } else {
            bytes += journal.appendTransientMessage(send, transaction, repeated, hasDuplicateId);
        }
        if (draft != null) {
            draft.sends++;
            if (duplicateId != null && !kind.isFromOutbox()) {
                draft.duplicateIds.add(new SentId(destination.id(), DuplicateId.of(duplicateId)));
            }
            if (!destination.isQueue() && send.deliveryDelayMs() == 0) {
                countFanOut(draft, destination, log, send.message().remaining());
            }
            draft.needsFsync |= durability == Durability.FSYNCED;
        } else {
            quotas.onAppended(
                    destination, new MessageLoad(1, bytes), log, send.deliveryDelayMs() == 0 ? recipients : null);
        }
        large.onAccepted(progress, send);

        patternGroups.warnIfApart(send, destination);
    }

    /** Notes what the commit will cost, and whether it should wait until the message that was just appended can be copied. */
    private void countFanOut(TransactionDraft draft, Destination topic, LogKind log, int bytes) {
        draft.fanOut += state.routes().fanOut(topic);
        if (log != LogKind.DURABLE || !journal.copies.isWanted(topic, 0)) {
            return;
        }
        if (draft.lastSelectiveRecord == 0) {
            journal.keepBatchOpen();
        }
        if (journal.copies.isWanted(topic, bytes)) {
            if (draft.lastSelectiveRecord == 0) {
                draft.firstSelectiveBatch = journal.copies.openBatch();
            }
            draft.lastSelectiveRecord = journal.appendedRecords();
        }
    }

    /** The first message of a temporary queue is awaited, so its dispatch mark shares its fsync. */
    private void markFirstReply(Destination queue, int lane) {
        Subscription subscription = queue.subscriptions().get(0);
        if (subscription.lane(lane) == null) {
            journal.appendLingering(journal.write.dispatchMark(subscription.id(), lane, 1), queue);
        }
    }

    private void onRepeated(AttachedClient client, ProducerProgress progress, Send send) {
        boolean skipped = DuplicateChecks.wasSkipped(progress, send);
        ErrorCode refusal = progress.refusalOf(send.sequence());
        if (skipped || refusal != null) {
            reject(client, send, refusal == null ? ErrorCode.RESOURCE_EXHAUSTED : refusal, REFUSED_BEFORE);
            return;
        }
        // The first attempt may be appended and not yet applied.
        journal.whenApplied(() -> confirmations.add(progress, send.sequence()));
    }

    /** Charges the memory limits, or says which is reached. */
    private @Nullable String admitToMemory(
            AttachedClient client,
            ProducerProgress progress,
            Send send,
            SendKind kind,
            Destination destination,
            LogKind log,
            boolean hasDuplicateId) {
        if (kind.isFromOutbox()) {
            return null;
        }
        TransactionDraft draft = send.transaction() == 0
                ? null
                : transactions.find(client, client.session(progress.producer.session()), send.transaction());
        return limits.admitSend(
                send,
                destination,
                LogChoice.laneOf(send, destination, log),
                draft == null ? 0 : draft.sends,
                hasDuplicateId,
                false);
    }

    /** Whether a message can be stored beyond its destination's limits, in the memory reserve and in preallocated log space. */
    private boolean fitsIntoReserve(Send send, Destination destination, LogKind log, boolean hasDuplicateId) {
        return !send.persistent()
                && send.transaction() == 0
                && journal.hasPreallocatedRoom(log, send.message().remaining())
                && limits.admitSend(
                                send, destination, LogChoice.laneOf(send, destination, log), 0, hasDuplicateId, true)
                        == null;
    }

    private void reject(AttachedClient client, Send send, ErrorCode code, String text) {
        client.link.send(new ServerFrame.SendRejected(partition, send.producer(), send.sequence(), code, text));
    }

    private ProducerProgress side(ProducerSequences producer) {
        ProducerProgress progress = producers.get(producer.number());
        if (progress == null) {
            progress = new ProducerProgress(producer, state.largeMessages(false).open(producer.number()));
            producers.put(producer.number(), progress);
        }
        return progress;
    }

    /** A send's record is applied, and so committed. {@link #flushConfirmations} sends its confirmation. */
    public void onApplied(ProducerSequences producer, long sequence) {
        ProducerProgress progress = producers.get(producer.number());
        if (progress != null) {
            confirmations.add(progress, sequence);
        }
    }

    public void onChunkApplied(ProducerSequences producer, long sequence, int chunk) {
        ProducerProgress progress = producers.get(producer.number());
        if (progress != null) {
            large.onApplied(progress, sequence, chunk);
        }
    }

    public void flushConfirmations() {
        large.flushConfirmations();
        confirmations.flush();
    }

    public void drop() {
        large.dropConfirmations();
        confirmations.drop();
    }
}

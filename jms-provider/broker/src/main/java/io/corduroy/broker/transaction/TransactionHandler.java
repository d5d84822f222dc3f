package io.corduroy.broker.transaction;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.attachment.TransactionDraft;
import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.delivery.Consumer;
import io.corduroy.broker.delivery.RedeliveryPolicy;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.broker.timer.RedeliveryHandler;
import io.corduroy.protocol.frame.ClientFrame.Commit;
import io.corduroy.protocol.frame.ClientFrame.Prepare;
import io.corduroy.protocol.frame.ClientFrame.Rollback;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.TransactionNumber;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of this partition. Each begins with its first send or acknowledgment, and one record decides it. A
 * part of a cross-partition transaction is prepared first; then only its coordinator can end it.
 */
public final class TransactionHandler {
    /** Limit on in-doubt parts plus commits stored for participants; further prepares are rejected. */
    static final int MAX_PREPARED = 10_000;

    private final int partition;
    private final PartitionState state;
    private final Journal journal;
    private final InDoubtTransactions inDoubt;
    private final TransactionCoordinator coordinator;
    final TransactionReturns returns;
    private final DuplicateIdClaims claims;
    private long nextId;
    /** Those that an earlier epoch left open, until they are decided. */
    private final NumberMap<TransactionDraft> earlier = new NumberMap<>();
    /** Transactions whose commit is appended and not yet applied. */
    private final NumberMap<TransactionDraft> committing = new NumberMap<>();

    /** The same for rollbacks. The state still shows them as open, and their session may be gone. */
    private final NumberMap<TransactionDraft> aborting = new NumberMap<>();

    public TransactionHandler(
            PartitionContext context,
            InDoubtTransactions inDoubt,
            TransactionCoordinator coordinator,
            RedeliveryHandler redelivery) {
        this.partition = context.partition();
        this.state = context.state();
        this.journal = context.journal();
        this.inDoubt = inDoubt;
        this.coordinator = coordinator;
        this.claims = new DuplicateIdClaims(state);
        this.returns = new TransactionReturns(state, journal, redelivery);
    }

    public void onEpochStarted() {
        nextId = state.nextTransaction();
        returns.onEpochStarted(nextId);
        state.transactions().forEach(open -> {
            TransactionDraft draft = TransactionDraft.of(open);
            if (draft.isXaBranch() && draft.isDecidedElsewhere()) {
                hold(draft, open);
            }
            if (draft.prepared) {
                claims.claim(draft);
            }
            earlier.put(open.id(), draft);
        });
    }

    /**
     * No client claims a prepared branch's messages. On rollback this partition returns them and counts the delivery.
     */
    private void hold(TransactionDraft draft, Transaction open) {
        open.forEachAcknowledged((number, range) -> {
            Subscription subscription = state.subscription(number);
            if (subscription != null) {
                draft.acknowledged.add(
                        new TransactionDraft.HeldBefore(subscription, 0, RedeliveryPolicy.OF_DESTINATION, range));
            }
        });
    }

    /** Returns the draft of a transaction that is open in the state. */
    public TransactionDraft earlier(Transaction open) {
        TransactionDraft draft = earlier.get(open.id());
        return draft == null ? TransactionDraft.of(open) : draft;
    }

    /**
     * The transaction of a session, begun if it is new.
     *
     * @return null if it was prepared or decided already
     */
    public @Nullable TransactionDraft draft(AttachedClient client, int sessionId, long number) {
        AttachedClient.SessionSide session = client.session(sessionId);
        TransactionDraft draft = find(client, session, number);
        if (draft != null) {
            return draft.prepared ? null : draft;
        }
        if (isDecided(client, session, number)) {
            return null;
        }
        return begin(client, session, number);
    }

    TransactionDraft begin(AttachedClient client, AttachedClient.SessionSide session, long number) {
        TransactionDraft before = session.draft;
        if (before != null && before.isXaBranch()) {
            setAside(session, before);
        } else if (before != null) {
            // Beginning another transaction abandons this one.
            client.work.atOnce(() -> abort(client, session, before));
        }
        TransactionDraft begun =
                new TransactionDraft(nextId++, new TransactionName(client.instance, session.id, number));
        journal.appendLingering(
                journal.write.transactionBegun(begun.id, client.client().number(), session.id, number));
        session.draft = begun;
        return begun;
    }

    private static void setAside(AttachedClient.SessionSide session, TransactionDraft draft) {
        session.draft = null;
        if (!draft.prepared) {
            session.ofBranches.put(draft.number, draft);
        }
    }

    public @Nullable TransactionDraft find(AttachedClient client, AttachedClient.SessionSide session, long number) {
        if (session.draft == null) {
            session.draft = ofEarlierEpoch(client, session);
        }
        if (session.draft != null && session.draft.number == number) {
            return session.draft;
        }
        InDoubtTransactions.Part part = inDoubt.find(new TransactionName(client.instance, session.id, number));
        if (part != null) {
            return part.draft;
        }
        TransactionDraft aside = session.ofBranches.get(number);
        return aside == null && TransactionNumber.isOfBranch(number)
                ? ofEarlierEpoch(new TransactionName(client.instance, session.id, number))
                : aside;
    }

    /** Work in a branch that an earlier epoch left, if it is not prepared. */
    private @Nullable TransactionDraft ofEarlierEpoch(TransactionName name) {
        TransactionDraft[] found = new TransactionDraft[1];
        earlier.forEach(draft -> {
            if (draft.name.equals(name) && !draft.prepared) {
                found[0] = draft;
            }
        });
        return found[0];
    }

    /**
     * The session's latest open local transaction; earlier ones are prepared and left to their coordinator. XA branches
     * are looked up by number instead, because those suspended in this epoch are open too.
     */
    private @Nullable TransactionDraft ofEarlierEpoch(AttachedClient client, AttachedClient.SessionSide session) {
        Transaction[] latest = new Transaction[1];
        state.transactions()
                .select(open -> open.client() == client.client && open.session() == session.id)
                .forEach(open -> {
                    if (!TransactionNumber.isOfBranch(open.number())
                            && open.number() > session.decidedTransaction
                            && aborting.get(open.id()) == null
                            && (latest[0] == null || latest[0].number() < open.number())) {
                        latest[0] = open;
                    }
                });
        if (latest[0] == null) {
            return null;
        }
        InDoubtTransactions.Part part = inDoubt.get(latest[0].id());
        return part == null ? earlier(latest[0]) : part.draft;
    }

    /**
     * Claims a message acknowledged in an open transaction of any session of the client. The transaction keeps it and
     * returns it to this consumer on rollback, so that no other consumer gets it before its release.
     *
     * @return false if there is no such transaction
     */
    public boolean claim(AttachedClient client, Consumer consumer, Subscription subscription, int lane, long sequence) {
        TransactionDraft draft =
                acknowledging(client, client.session(consumer.session()), subscription, lane, sequence);
        if (draft == null) {
            draft = ofOtherSession(client, consumer.session(), subscription, lane, sequence);
        }
        if (draft == null) {
            return false;
        }
        draft.holder.onAcknowledged(consumer);
        if (!draft.hasAcknowledged(subscription, lane, sequence)) {
            LaneRange one = new LaneRange(lane, sequence, sequence);
            draft.acknowledged.add(
                    new TransactionDraft.HeldBefore(subscription, consumer.id(), consumer.redelivery(), one));
        }
        return true;
    }

    /**
     * Whether a message was acknowledged by a client in an earlier epoch, and is about to become available because the
     * transaction was rolled back before the client claimed it.
     */
    public boolean isReturningUnclaimed(AttachedClient client, Subscription subscription, int lane, long sequence) {
        return returns.isReturningUnclaimed(client, subscription, lane, sequence);
    }

    /** Drops a departed client's unprepared transactions, so that it cannot continue them if it returns. */
    public void onGone(ClientInstanceId client) {
        List<Long> undone = new ArrayList<>();
        earlier.forEach(left -> {
            if (!left.prepared && left.name.instance().equals(client)) {
                undone.add(left.id);
            }
        });
        undone.forEach(earlier::remove);
    }

    /** The transaction of a session, open or set aside, that acknowledges a message. */
    private @Nullable TransactionDraft acknowledging(
            AttachedClient client,
            AttachedClient.SessionSide session,
            Subscription subscription,
            int lane,
            long sequence) {
        if (session.draft == null) {
            session.draft = ofEarlierEpoch(client, session);
        }
        List<TransactionDraft> all = new ArrayList<>(1);
        if (session.draft != null) {
            all.add(session.draft);
        }
        session.ofBranches.forEach(all::add);
        earlier.forEach(draft -> {
            if (draft.isXaBranch() && !draft.prepared && isOf(draft, client, session)) {
                all.add(draft);
            }
        });
        for (TransactionDraft draft : all) {
            Transaction open = state.transactions().get(draft.id);
            if (draft.hasAcknowledged(subscription, lane, sequence)
                    || (open != null && open.acknowledges(subscription, lane, sequence))) {
                return draft;
            }
        }
        return null;
    }

    private static boolean isOf(TransactionDraft draft, AttachedClient client, AttachedClient.SessionSide session) {
        return draft.name.instance().equals(client.instance) && draft.name.session() == session.id;
    }

    private @Nullable TransactionDraft ofOtherSession(
            AttachedClient client, int consumersSession, Subscription subscription, int lane, long sequence) {
        TransactionDraft[] found = new TransactionDraft[1];
        state.transactions().forEach(open -> {
            if (found[0] == null && open.client() == client.client && open.session() != consumersSession) {
                found[0] = acknowledging(client, client.session(open.session()), subscription, lane, sequence);
            }
        });
        return found[0];
    }

    /** Whether a rollback in any of the client's sessions could return messages to a consumer. */
    public boolean mayReturnTo(AttachedClient client, Consumer consumer) {
        boolean[] found = {client.session(consumer.session()).draft != null};
        client.sessions.forEach(
                session -> found[0] |= session.draft != null && session.draft.hasAcknowledgedFrom(consumer.id()));
        client.sessions.forEach(
                session -> session.ofBranches.forEach(aside -> found[0] |= aside.hasAcknowledgedFrom(consumer.id())));
        earlier.forEach(left -> found[0] |= left.isXaBranch()
                && left.name.instance().equals(client.instance)
                && left.hasAcknowledgedFrom(consumer.id()));
        return found[0];
    }

    private boolean isDecided(AttachedClient client, AttachedClient.SessionSide session, long number) {
        TransactionName name = new TransactionName(client.instance, session.id, number);
        return number <= session.decidedTransaction
                || number <= client.client().lastDecided(session.id)
                || coordinator.denies(name)
                || contains(aborting, name);
    }

    public void onCommit(AttachedClient client, Commit command) {
        AttachedClient.SessionSide session = client.session(command.sessionId());
        TransactionDraft draft = find(client, session, command.transaction());
        if (draft == null) {
            boolean empty = command.sends() == 0 && command.acknowledgments() == 0;
            if (empty && !isDecided(client, session, command.transaction())) {
                journal.doneWhenApplied(client.link, command.requestId());
            } else {
                respondWithOutcome(client, command.sessionId(), command.transaction(), command.requestId());
            }
            return;
        }
        if (draft.prepared
                || admit(client, session, draft, command.sends(), command.acknowledgments(), command.requestId())) {
            commit(draft);
            decided(session, draft);
            journal.doneWhenApplied(client.link, command.requestId());
        }
    }

    private void commit(TransactionDraft draft) {
        journal.copies.appendForCommit(draft.id);
        journal.appendDecision(journal.write.transactionCommitted(draft.id), draft.needsFsync);
        onCommitting(draft);
    }

    void onCommitting(TransactionDraft draft) {
        earlier.remove(draft.id);
        committing.put(draft.id, draft);
        inDoubt.onEnding(draft);
    }

    /**
     * Lets a transaction be prepared or committed, which the caller then has to do. Otherwise rolls it back and fails the request.
     *
     * @param sends how many the client has made in it, and likewise {@code acknowledgments}
     */
    boolean admit(
            AttachedClient client,
            AttachedClient.SessionSide session,
            TransactionDraft draft,
            long sends,
            long acknowledgments,
            long requestId) {
        Optional<String> obstacle = missingFrom(draft, sends, acknowledgments).or(() -> claims.conflictOf(draft));
        if (obstacle.isEmpty()) {
            claims.claim(draft);
            return true;
        }
        abort(client, session, draft);
        AttachedClient.LinkSide link = client.link;
        String text = "transaction " + draft.number + " was rolled back: " + obstacle.get();
        client.work.then(
                () -> journal.whenApplied(() -> link.failed(requestId, ErrorCode.TRANSACTION_ROLLED_BACK, text)));
        return false;
    }

    private Optional<String> missingFrom(TransactionDraft draft, long sends, long acknowledgments) {
        if (draft.sends == sends && draft.acknowledgments == acknowledgments) {
            return Optional.empty();
        }
        return Optional.of("the partition has " + draft.sends + " sends and " + draft.acknowledgments
                + " acknowledgments of it, the client counts " + sends + " and " + acknowledgments
                + (draft.sends < sends
                        ? "; a restart or leader change loses NON_PERSISTENT sends, so retry the transaction"
                        : ""));
    }

    static void decided(AttachedClient.SessionSide session, TransactionDraft draft) {
        if (session.draft == draft) {
            session.draft = null;
        }
        session.ofBranches.remove(draft.number);
        session.decidedTransaction = Math.max(session.decidedTransaction, draft.number);
    }

    public void onPrepare(AttachedClient client, Prepare command) {
        AttachedClient.SessionSide session = client.session(command.sessionId());
        List<Integer> others = new ArrayList<>(command.participants());
        if (!others.remove((Integer) partition)
                || others.isEmpty()
                || others.contains(partition)
                || new HashSet<>(others).size() < others.size()
                || !command.participants().contains(command.coordinator())) {
            client.link.failed(
                    command.requestId(),
                    ErrorCode.INVALID_ARGUMENT,
                    "transaction " + command.transaction() + ": the participants " + command.participants()
                            + " must be distinct and include this partition (" + partition + "), another one and the "
                            + "coordinator (" + command.coordinator() + ")");
            return;
        }
        TransactionDraft draft = find(client, session, command.transaction());
        boolean empty = command.sends() == 0 && command.acknowledgments() == 0;
        if (draft == null && empty && !isDecided(client, session, command.transaction())) {
            draft = begin(client, session, command.transaction()); // its work here was lost with an earlier epoch
        }
        if (draft == null) {
            respondWithOutcome(client, command.sessionId(), command.transaction(), command.requestId());
        } else if (draft.prepared) {
            returns.settleFormer(client, draft);
            journal.doneWhenApplied(client.link, command.requestId());
        } else if (inDoubt.size() + coordinator.storedCommitCount() >= MAX_PREPARED) {
            client.link.failed(
                    command.requestId(),
                    ErrorCode.RESOURCE_EXHAUSTED,
                    "partition " + partition + " waits for the outcome of " + MAX_PREPARED
                            + " transactions over several partitions; one of those partitions must have stopped");
        } else if (admit(client, session, draft, command.sends(), command.acknowledgments(), command.requestId())) {
            prepare(draft, command.coordinator(), others);
            journal.doneWhenApplied(client.link, command.requestId());
        }
    }

    private void prepare(TransactionDraft draft, int decidedBy, List<Integer> others) {
        boolean here = decidedBy == partition;
        journal.appendDecision(
                journal.write.transactionPrepared(draft.id, here ? 0 : decidedBy, here ? others : List.of()),
                draft.needsFsync);
        draft.prepared = true;
        if (here) {
            draft.needsFsync = true; // the decision also stands for destinations on the other partitions
        } else {
            draft.coordinator = decidedBy;
            inDoubt.add(draft);
        }
    }

    private void respondWithOutcome(AttachedClient client, int sessionId, long number, long requestId) {
        AttachedClient.LinkSide link = client.link;
        journal.whenApplied(() -> {
            ErrorCode outcome = client.client().outcome(sessionId, number);
            if (outcome == null) {
                link.done(requestId);
            } else {
                link.failed(
                        requestId,
                        ErrorCode.TRANSACTION_ROLLED_BACK,
                        "transaction " + number + " of session " + sessionId + " was rolled back or is not known");
            }
        });
    }

    public void onRollback(AttachedClient client, Rollback command) {
        AttachedClient.SessionSide session = client.session(command.sessionId());
        TransactionDraft draft = find(client, session, command.transaction());
        if (draft != null) {
            abort(client, session, draft);
        }
        AttachedClient.LinkSide link = client.link;
        Runnable respond = () -> journal.doneWhenApplied(link, command.requestId());
        if (draft != null && draft.coordinator != 0 && draft.acknowledgments > 0) {
            // The session must not continue with later messages before it is known whether these come back.
            inDoubt.whenDecided(draft, respond);
        } else {
            client.work.then(respond);
        }
    }

    /** Rolls back all open transactions of a session. */
    public void abort(AttachedClient client, AttachedClient.SessionSide session) {
        TransactionDraft draft = session.draft == null ? ofEarlierEpoch(client, session) : session.draft;
        if (draft != null) {
            abort(client, session, draft);
        }
        session.ofBranches.forEach(aside -> abort(client, session, aside));
        earlier.forEach(left -> {
            if (left.isXaBranch() && !left.prepared && isOf(left, client, session)) {
                abort(client, session, left);
            }
        });
    }

    void abort(AttachedClient client, AttachedClient.SessionSide session, TransactionDraft draft) {
        if (draft.isDecidedElsewhere()) {
            inDoubt.giveUp(draft);
            decided(session, draft);
            if (!draft.isXaBranch()) {
                returns.leaveFormer(client, draft);
            }
            return;
        }
        appendAbort(draft);
        earlier.remove(draft.id);
        draft.holder.giveUp();
        decided(session, draft);
        returns.holdAgain(client, draft);
    }

    private void appendAbort(TransactionDraft draft) {
        journal.append(journal.write.transactionAborted(draft.id));
        aborting.put(draft.id, draft);
        journal.whenApplied(() -> aborting.remove(draft.id));
    }

    // Messages from other partitions

    /** Whether a commit is decided and not yet applied. */
    public boolean isCommitting(TransactionName name) {
        return contains(committing, name);
    }

    private static boolean contains(NumberMap<TransactionDraft> drafts, TransactionName name) {
        boolean[] found = new boolean[1];
        drafts.forEach(each -> found[0] |= each.name.equals(name));
        return found[0];
    }

    /**
     * Rolls back what is open of a transaction that this partition decides about.
     *
     * @return whether anything was open
     */
    public boolean rollBack(AttachedClient client, TransactionName name) {
        AttachedClient.SessionSide session = client.session(name.session());
        TransactionDraft draft = find(client, session, name.number());
        if (draft == null || draft.isDecidedElsewhere()) {
            return false;
        }
        client.work.atOnce(() -> abort(client, session, draft));
        return true;
    }

    /** Whether this transaction or a later one of its session was decided. */
    public boolean isDecided(AttachedClient client, TransactionName name) {
        return isDecided(client, client.session(name.session()), name.number());
    }

    /** Commits a part on the coordinator's decision. */
    public void commit(InDoubtTransactions.Part part, @Nullable AttachedClient client) {
        commit(part.draft);
        decided(client, part.draft);
        inDoubt.onDecided(part);
    }

    static void decided(@Nullable AttachedClient client, TransactionDraft draft) {
        AttachedClient.SessionSide session = client == null ? null : client.sessions.get(draft.name.session());
        if (session != null) {
            decided(session, draft);
        }
    }

    /**
     * Rolls back a part on the coordinator's decision. Unless the client has abandoned it, its consumers hold the
     * acknowledged messages again.
     */
    public void rollBack(InDoubtTransactions.Part part, @Nullable AttachedClient client) {
        appendAbort(part.draft);
        onRollingBack(part.draft);
        decided(client, part.draft);
        if (client != null && !part.givenUp) {
            client.work.atOnce(() -> returns.holdAgain(client, part.draft));
        } else {
            returns.returnOnceDecided(part.draft);
        }
        inDoubt.onDecided(part);
    }

    void onRollingBack(TransactionDraft draft) {
        earlier.remove(draft.id);
        draft.holder.giveUp();
        inDoubt.onEnding(draft);
    }

    /** The rollback of a transaction is applied. */
    public void onAborted(Transaction transaction) {
        claims.release(transaction.id());
    }

    /** Applies the transient acknowledgments once the durable part of a commit is visible. */
    public void onCommitted(Transaction transaction) {
        claims.release(transaction.id());
        inDoubt.onCommitted(transaction);
        coordinator.onCommitted(transaction);
        TransactionDraft draft = committing.remove(transaction.id());
        if (draft == null) {
            return;
        }
        for (TransactionDraft.HeldBefore each : draft.acknowledged) {
            if (each.isTransient() && !each.subscription().isDeleted()) {
                state.transientChanges().acknowledge(each.subscription(), each.range());
            }
        }
    }
}

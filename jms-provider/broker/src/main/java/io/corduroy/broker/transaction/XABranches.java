package io.corduroy.broker.transaction;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.attachment.TransactionDraft;
import io.corduroy.broker.attachment.WorkQueue;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.transaction.PreparedTransaction;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.broker.state.transaction.XaBranchTable;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.frame.ClientFrame.DecideBranch;
import io.corduroy.protocol.frame.ClientFrame.ForgetBranch;
import io.corduroy.protocol.frame.ClientFrame.PrepareBranch;
import io.corduroy.protocol.frame.ClientFrame.RecoverBranches;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.ServerFrame.BranchEntry;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.TransactionNumber;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The XA branches that this partition coordinates. Clients prepare them, and the transaction manager or an operator
 * decides them (decisions/0012). The first decision stands and is the response to later ones. Participants are notified
 * of a rollback once, and otherwise poll for it.
 */
public final class XABranches {
    private static final Logger LOG = LoggerFactory.getLogger(XABranches.class);

    /** Limit on heuristic outcomes that are not forgotten; further ones are rejected. */
    private static final int HEURISTIC_AT_MOST = 10_000;

    private final int partition;
    private final PartitionState state;
    private final Journal journal;
    private final AttachedClients clients;
    private final TransactionHandler transactions;
    private final InDoubtTransactions inDoubt;
    private final TransactionCoordinator coordinator;
    /** Appended and not yet applied; for look-ups only. */
    private final Map<BranchId, BranchState> deciding = new HashMap<>();

    public XABranches(
            PartitionContext context,
            AttachedClients clients,
            TransactionHandler transactions,
            InDoubtTransactions inDoubt,
            TransactionCoordinator coordinator) {
        this.partition = context.partition();
        this.state = context.state();
        this.journal = context.journal();
        this.clients = clients;
        this.transactions = transactions;
        this.inDoubt = inDoubt;
        this.coordinator = coordinator;
    }

    private XaBranchTable known() {
        return state.preparations().branches();
    }

    /** What has been decided about a branch so far, appended or applied. */
    private BranchState stateOf(BranchId branch) {
        if (!inDoubt.of(branch).isEmpty()) {
            return BranchState.PREPARED;
        }
        return deciding.getOrDefault(branch, known().state(branch));
    }

    /** The user who prepared a branch, even if that is not applied yet; empty if none is known. */
    public String ownerOf(BranchId branch) {
        List<InDoubtTransactions.Part> parts = known().prepared(branch).isEmpty() ? inDoubt.of(branch) : List.of();
        AttachedClient preparing =
                parts.isEmpty() ? null : clients.find(parts.get(0).draft.name.instance());
        return preparing == null ? known().owner(branch) : preparing.info.user();
    }

    private boolean isDecided(BranchId branch) {
        BranchState found = stateOf(branch);
        return found != BranchState.UNKNOWN && found != BranchState.PREPARED;
    }

    // Preparing

    public void onPrepare(AttachedClient client, PrepareBranch command) {
        List<Integer> others = new ArrayList<>(command.participants());
        String wrong = validationError(command, others);
        if (wrong != null) {
            client.link.failed(command.requestId(), ErrorCode.INVALID_ARGUMENT, wrong);
            return;
        }
        AttachedClient.SessionSide session = client.session(command.sessionId());
        boolean empty = command.sends() == 0 && command.acknowledgments() == 0;
        TransactionDraft draft = transactions.find(client, session, command.transaction());
        TransactionName name = new TransactionName(client.instance, session.id, command.transaction());
        if (draft == null && empty && !isDecided(command.branch()) && !coordinator.denies(name)) {
            draft = transactions.begin(
                    client, session, command.transaction()); // this partition only stores the decision
        }
        if (draft == null) {
            respondWithOutcome(client, command);
        } else if (draft.prepared) {
            respondToRetry(client, command, draft);
        } else if (isDecided(command.branch())) {
            transactions.abort(client, session, draft);
            AttachedClient.LinkSide link = client.link;
            client.work.then(() -> link.failed(
                    command.requestId(),
                    ErrorCode.TRANSACTION_ROLLED_BACK,
                    command.branch() + " is already completed"));
        } else if (!command.onePhase()
                && inDoubt.size() + coordinator.storedCommitCount() >= TransactionHandler.MAX_PREPARED) {
            refuse(client, command, ErrorCode.RESOURCE_EXHAUSTED, tooMany());
        } else if (transactions.admit(
                client, session, draft, command.sends(), command.acknowledgments(), command.requestId())) {
            if (command.onePhase()) {
                commitAtOnce(session, draft, command.branch());
            } else {
                prepare(session, draft, command, others);
            }
            journal.doneWhenApplied(client.link, command.requestId());
        }
    }

    private @Nullable String validationError(PrepareBranch command, List<Integer> others) {
        boolean participates = others.remove((Integer) partition);
        boolean once = !others.contains(partition) && new HashSet<>(others).size() == others.size();
        if (!participates || !once || (command.onePhase() && !others.isEmpty())) {
            return command.branch() + ": the participants " + command.participants() + " must be distinct and include "
                    + "this partition (" + partition + "); a one-phase commit allows no other";
        }
        if (!TransactionNumber.isOfBranch(command.transaction())) {
            return "transaction " + command.transaction()
                    + " is a local transaction; XA transactions have even numbers";
        }
        return null;
    }

    private String tooMany() {
        return "partition " + partition + " has " + TransactionHandler.MAX_PREPARED
                + " prepared transactions; let their"
                + " transaction managers recover, or resolve them with the \"transaction\" commands";
    }

    private static void refuse(AttachedClient client, PrepareBranch command, ErrorCode code, String text) {
        AttachedClient.LinkSide link = client.link;
        link.failed(command.requestId(), code, text);
    }

    private void respondToRetry(AttachedClient client, PrepareBranch command, TransactionDraft draft) {
        if (command.branch().equals(draft.branch)) {
            transactions.returns.settleFormer(client, draft);
            journal.doneWhenApplied(client.link, command.requestId());
        } else {
            String text = "transaction " + draft.number + " is already prepared, but not as " + command.branch();
            refuse(client, command, ErrorCode.INVALID_ARGUMENT, text);
        }
    }

    private void commitAtOnce(AttachedClient.SessionSide session, TransactionDraft draft, BranchId branch) {
        journal.copies.appendForCommit(draft.id);
        journal.appendDecision(journal.write.branchDecided(BranchState.COMMITTED, draft.id, branch), draft.needsFsync);
        onDeciding(branch, BranchState.COMMITTED);
        transactions.onCommitting(draft);
        TransactionHandler.decided(session, draft);
    }

    private void prepare(
            AttachedClient.SessionSide session, TransactionDraft draft, PrepareBranch command, List<Integer> others) {
        BranchId branch = command.branch();
        draft.needsFsync |= !others.isEmpty(); // their parts are recovered through this record
        journal.appendDecision(
                command.partial()
                        ? journal.write.branchPartlyPrepared(draft.id, journal.wallClockMs(), others, branch)
                        : journal.write.branchPrepared(draft.id, journal.wallClockMs(), others, branch),
                draft.needsFsync);
        draft.prepared = true;
        draft.branch = branch;
        draft.others = List.copyOf(others);
        if (session.draft == draft) {
            session.draft = null;
        }
        session.ofBranches.remove(draft.number);
        inDoubt.add(draft);
    }

    /** Responds for a transaction that is not open: a retried one-phase commit, or a lost transaction. */
    private void respondWithOutcome(AttachedClient client, PrepareBranch command) {
        AttachedClient.LinkSide link = client.link;
        journal.whenApplied(() -> {
            if (command.onePhase() && known().state(command.branch()) == BranchState.COMMITTED) {
                link.done(command.requestId());
            } else {
                String text = "the work of session " + command.sessionId() + " in " + command.branch()
                        + " was rolled back or is not known";
                link.failed(command.requestId(), ErrorCode.TRANSACTION_ROLLED_BACK, text);
            }
        });
    }

    // Deciding

    public void onDecide(AttachedClient client, DecideBranch command) {
        AttachedClient.LinkSide link = client.link;
        decide(
                command.branch(),
                command.commit(),
                false,
                outcome -> link.send(new ServerFrame.BranchDecided(partition, command.requestId(), outcome)));
    }

    /**
     * Commits or rolls back a prepared branch, unless it is already decided.
     *
     * @param then receives the outcome once it is durable
     */
    public void decide(BranchId branch, boolean commit, boolean byOperator, Consumer<BranchState> then) {
        List<InDoubtTransactions.Part> parts = inDoubt.of(branch);
        WorkQueue work = clients.newWorkQueue();
        if (!parts.isEmpty()) {
            BranchState outcome = BranchState.decided(commit, byOperator);
            if (byOperator) {
                LOG.warn("heuristic decision by an operator: partition={} branch={} {}", partition, branch, outcome);
            }
            if (commit) {
                journal.copies.appendForCommit(
                        parts.stream().mapToLong(part -> part.draft.id).toArray());
            }
            journal.appendDecision(
                    journal.write.branchDecided(outcome, 0, branch),
                    parts.stream().anyMatch(part -> part.draft.needsFsync));
            onDeciding(branch, outcome);
            parts.forEach(part -> end(work, part, commit));
        }
        boolean sliced = !work.isIdle();
        journal.whenApplied(() -> {
            BranchState outcome = known().state(branch); // it may be forgotten before the last slice
            if (sliced) {
                work.whenIdle(() -> journal.whenApplied(() -> then.accept(outcome)));
            } else {
                then.accept(outcome);
            }
        });
    }

    private void onDeciding(BranchId branch, BranchState outcome) {
        deciding.put(branch, outcome);
        journal.whenApplied(() -> deciding.remove(branch, outcome));
    }

    private void end(WorkQueue work, InDoubtTransactions.Part part, boolean commit) {
        if (commit) {
            transactions.onCommitting(part.draft);
        } else {
            transactions.onRollingBack(part.draft);
            transactions.returns.returnOnceDecided(work, part.draft);
            journal.whenApplied(
                    () -> part.draft.others.forEach(other -> coordinator.sendOutcome(other, part.draft.name, false)));
        }
        TransactionHandler.decided(clients.find(part.draft.name.instance()), part.draft);
    }

    /** Whether there is room for another heuristic outcome; each is stored until it is forgotten. */
    public boolean mayDecideHeuristically() {
        return known().heuristicCount() < HEURISTIC_AT_MOST;
    }

    public void onForget(AttachedClient client, ForgetBranch command) {
        AttachedClient.LinkSide link = client.link;
        BranchState was = forget(command.branch());
        journal.whenApplied(() -> link.send(new ServerFrame.BranchDecided(partition, command.requestId(), was)));
    }

    /**
     * Forgets a heuristic outcome.
     *
     * @return the outcome, or UNKNOWN if there was none
     */
    public BranchState forget(BranchId branch) {
        XaBranchTable.Outcome outcome = known().heuristic(branch);
        if (outcome == null) {
            return BranchState.UNKNOWN;
        }
        journal.append(journal.write.branchForgotten(branch));
        return outcome.state();
    }

    // Listing

    public void onRecover(AttachedClient client, RecoverBranches command) {
        List<XaBranchTable.Outcome> all = new ArrayList<>();
        long[] ids = state.transactions().sortedKeys();
        for (int i = 0; i < ids.length && all.size() <= journal.tuning().get(Threshold.BRANCHES_PER_PAGE); i++) {
            Transaction open = ids[i] > command.after() ? state.transactions().get(ids[i]) : null;
            PreparedTransaction prepared = open == null ? null : open.prepared();
            BranchId branch = prepared == null ? null : prepared.branch();
            if (open != null && branch != null && isFirstOf(branch, open) && mayList(client, branch)) {
                all.add(new XaBranchTable.Outcome(branch, open.id(), BranchState.PREPARED));
            }
        }
        known().forEachHeuristic(each -> {
            if (each.number() > command.after() && mayList(client, each.branch())) {
                all.add(each);
            }
        });
        all.sort(Comparator.comparingLong(XaBranchTable.Outcome::number));
        boolean more = all.size() > journal.tuning().get(Threshold.BRANCHES_PER_PAGE);
        List<XaBranchTable.Outcome> page =
                more ? all.subList(0, journal.tuning().get(Threshold.BRANCHES_PER_PAGE)) : all;
        long next = more ? page.get(page.size() - 1).number() : 0;
        client.link.send(new ServerFrame.Branches(
                partition,
                command.requestId(),
                next,
                page.stream()
                        .map(each -> new BranchEntry(each.branch(), each.state()))
                        .toList()));
    }

    private boolean mayList(AttachedClient client, BranchId branch) {
        return client.access.mayDecide(state, ownerOf(branch));
    }

    private boolean isFirstOf(BranchId branch, Transaction transaction) {
        return known().prepared(branch).get(0) == transaction;
    }
}

package io.corduroy.client.engine;

import io.corduroy.protocol.value.TransactionNumber;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** A session: its producers by partition, its transaction, and the acknowledgments that its close waits for. */
final class SessionState {

    final int id;
    final NavigableMap<Integer, ProducerState> producers = new TreeMap<>();
    private Optional<TransactionState> transaction = Optional.empty();
    /** The previous transaction, whose commit may be in flight. */
    private Optional<TransactionState> ended = Optional.empty();

    /** Work in XA branches that the session has left, by the caller's work number. */
    private final NavigableMap<Integer, TransactionState> branchWork = new TreeMap<>();

    /** How long a blocked send waits before the broker stores it beyond the limit; 0: unlimited. */
    int maxBlockMs;

    boolean failsBlockedSends;

    private boolean inBranch;
    private long lastTransaction;
    private int unconfirmedAcknowledgments;
    private boolean closing;
    private final List<Runnable> whenAcknowledged = new ArrayList<>(0);

    SessionState(int id) {
        this.id = id;
    }

    void onClosing() {
        closing = true;
    }

    boolean isClosing() {
        return closing;
    }

    ProducerState producer(int partition) {
        return producers.computeIfAbsent(partition, number -> new ProducerState(id, number));
    }

    /** The open transaction; begins one if there is none. */
    TransactionState transaction() {
        if (transaction.isEmpty()) {
            lastTransaction = TransactionNumber.after(lastTransaction, inBranch);
            transaction = Optional.of(new TransactionState(lastTransaction));
        }
        return transaction.get();
    }

    /** The open transaction and the branch work, which are lost if the broker expires this client. */
    List<TransactionState> openTransactions() {
        List<TransactionState> all = new ArrayList<>(branchWork.values());
        transaction.ifPresent(all::add);
        return all;
    }

    void enterBranch() {
        if (transaction.isPresent() || inBranch) {
            throw new IllegalStateException("session " + id + " is in a transaction already");
        }
        inBranch = true;
    }

    /** Stores the work done since {@link #enterBranch}, if any, under a number. */
    void leaveBranch(int work) {
        inBranch = false;
        transaction.ifPresent(tx -> branchWork.put(work, tx));
        transaction = Optional.empty();
    }

    /** The work that was left under a number, empty if nothing was done. */
    Optional<TransactionState> branchWork(int work) {
        return Optional.ofNullable(branchWork.get(work));
    }

    Optional<TransactionState> takeBranchWork(int work) {
        return Optional.ofNullable(branchWork.remove(work));
    }

    /** Detaches and returns the open transaction; later work begins a new one. */
    Optional<TransactionState> endTransaction() {
        ended = transaction;
        transaction = Optional.empty();
        return ended;
    }

    /** The open transaction, if there is one. */
    Optional<TransactionState> openTransaction() {
        return transaction;
    }

    /** The transaction whose commit may be in flight. */
    Optional<TransactionState> endedTransaction() {
        return ended;
    }

    /** The open transactions, and the one whose commit may be in flight. */
    List<TransactionState> undecided() {
        List<TransactionState> all = openTransactions();
        ended.ifPresent(all::add);
        return all;
    }

    void onAcknowledgmentSent() {
        unconfirmedAcknowledgments++;
    }

    void onAcknowledgmentResponse() {
        unconfirmedAcknowledgments--;
        if (unconfirmedAcknowledgments == 0 && !whenAcknowledged.isEmpty()) {
            List<Runnable> due = List.copyOf(whenAcknowledged);
            whenAcknowledged.clear();
            due.forEach(Runnable::run);
        }
    }

    /** Whether it has no transaction, send or acknowledgment that its close would have to complete. */
    boolean isIdle() {
        return unconfirmedAcknowledgments == 0
                && transaction.isEmpty()
                && branchWork.isEmpty()
                && ended.map(TransactionState::isOver).orElse(true)
                && producers.values().stream().allMatch(ProducerState::isIdle);
    }

    /** Runs an action once no acknowledgment is unconfirmed. */
    void whenAcknowledged(Runnable action) {
        if (unconfirmedAcknowledgments == 0) {
            action.run();
        } else {
            whenAcknowledged.add(action);
        }
    }
}

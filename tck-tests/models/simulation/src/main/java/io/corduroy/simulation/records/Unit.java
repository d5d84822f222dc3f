package io.corduroy.simulation.records;

import java.util.ArrayList;
import java.util.List;

/** Writes that take effect together or not at all: a transaction, or a batch outside one. */
public final class Unit {

    /** What clients know. Only {@code REQUESTED} can still go either way, unless an open unit's commit is requested. */
    enum State {
        OPEN,
        REQUESTED,
        COMMITTED,
        ABORTED
    }

    public final int number;
    final List<Write> writes = new ArrayList<>();
    private final Judge judge;
    private final String owner;
    private State state = State.OPEN;
    private long requestedUs = Long.MAX_VALUE;
    private String evidence = "";
    private boolean seen;

    Unit(Judge judge, int number, String owner) {
        this.judge = judge;
        this.number = number;
        this.owner = owner;
    }

    /** The first request that could commit it is about to be sent. */
    public void onCommitRequested() {
        if (state == State.OPEN) {
            state = State.REQUESTED;
            requestedUs = judge.nowUs();
        }
    }

    public void onCommitConfirmed() {
        if (state == State.ABORTED) {
            judge.violated("commit after abort: " + this);
        }
        commit("confirmed");
    }

    /** It cannot commit any more. */
    public void onAborted(String cause) {
        if (state == State.COMMITTED) {
            judge.violated((seen ? "aborted read: " : "abort after commit: ") + this + " is " + cause);
        } else if (state != State.ABORTED) {
            state = State.ABORTED;
            evidence = cause;
        }
    }

    /** A client that reads only committed data has seen one of its effects. */
    public void onSeen(Object effect, String client) {
        if (state == State.OPEN || state == State.ABORTED) {
            judge.violated((state == State.OPEN ? "undecided read: " : "aborted read: ") + client + " sees " + effect);
        }
        seen = true;
        commit("seen");
    }

    private void commit(String how) {
        if (state == State.REQUESTED) {
            state = State.COMMITTED;
            evidence = how;
            writes.forEach(Write::onCommitted);
        }
    }

    boolean isOpen() {
        return state == State.OPEN;
    }

    public boolean isCommitted() {
        return state == State.COMMITTED;
    }

    boolean wasSeen() {
        return seen;
    }

    boolean mayHaveCommittedBy(long timeUs) {
        return state != State.ABORTED && requestedUs <= timeUs;
    }

    @Override
    public String toString() {
        return "unit " + number + " of " + owner + " (" + (state + " " + evidence).trim() + ")";
    }
}

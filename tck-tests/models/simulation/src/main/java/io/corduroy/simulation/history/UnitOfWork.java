package io.corduroy.simulation.history;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A transaction as its application knows it. */
public final class UnitOfWork {

    final long number;
    final List<SentMessage> sends = new ArrayList<>();
    final List<AcknowledgmentAttempt> acknowledgments = new ArrayList<>();
    private Outcome outcome = Outcome.PENDING;
    private boolean ending;

    /** Caches {@link #isPartitioned} once the commit is requested, because every delivery calls it. */
    private int partsExamined;

    private boolean partitioned;
    private long endedTick = Long.MAX_VALUE;

    UnitOfWork(long number) {
        this.number = number;
    }

    Outcome outcome() {
        return outcome;
    }

    long endedTick() {
        return endedTick;
    }

    /** Its commit is requested, so its messages may be seen from now on. */
    public void ending() {
        ending = true;
    }

    boolean isEnding() {
        return ending;
    }

    void end(Outcome how, long tick) {
        outcome = how;
        endedTick = tick;
    }

    /** Whether it spans partitions. One that is unreachable at the decision makes its messages visible later. */
    boolean isPartitioned() {
        int parts = sends.size() + acknowledgments.size();
        if (!ending || parts != partsExamined) {
            partsExamined = ending ? parts : 0;
            partitioned = Stream.concat(
                                    sends.stream().map(sent -> sent.partition),
                                    acknowledgments.stream().map(attempt -> attempt.partition))
                            .distinct()
                            .count()
                    > 1;
        }
        return partitioned;
    }

    /** It has an outcome, which some partition applies later. */
    void endsLater() {
        endedTick = Long.MAX_VALUE;
    }

    @Override
    public String toString() {
        return "transaction " + number + " " + outcome;
    }
}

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

    /** Each delivery asks whether its transaction is spread, so the answer is kept once the commit is requested. */
    private int partsExamined;

    private boolean spread;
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

    /** Its commit is asked for: from now on its messages may be seen. */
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

    /** Whether it has parts on several partitions: one that cannot be reached when the others decide hears of that later, and only then anybody sees what is there. */
    boolean isSpread() {
        int parts = sends.size() + acknowledgments.size();
        if (!ending || parts != partsExamined) {
            partsExamined = ending ? parts : 0;
            spread = Stream.concat(
                                    sends.stream().map(sent -> sent.partition),
                                    acknowledgments.stream().map(attempt -> attempt.partition))
                            .distinct()
                            .count()
                    > 1;
        }
        return spread;
    }

    /** It has an outcome, and takes effect somewhere a little later. */
    void endsLater() {
        endedTick = Long.MAX_VALUE;
    }

    @Override
    public String toString() {
        return "transaction " + number + " " + outcome;
    }
}

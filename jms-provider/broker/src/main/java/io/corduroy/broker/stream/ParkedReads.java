package io.corduroy.broker.stream;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Reads that wait until their stream changes or a deadline passes. */
final class ParkedReads {
    private final TreeSet<PendingRead> byTime = new TreeSet<>(
            Comparator.<PendingRead>comparingLong(read -> read.dueMs).thenComparingLong(read -> read.number));
    private final Map<Integer, Set<PendingRead>> byStream = new HashMap<>();
    private final Consumer<PendingRead> resume;

    ParkedReads(Consumer<PendingRead> resume) {
        this.resume = resume;
    }

    void park(PendingRead read, long untilMs) {
        int stream = read.stream.id();
        read.dueMs = untilMs;
        byTime.add(read);
        byStream.computeIfAbsent(stream, id -> new LinkedHashSet<>()).add(read);
        read.stream.streamIndex().watch(() -> onChanged(stream));
    }

    void remove(PendingRead read) {
        byTime.remove(read);
        Set<PendingRead> reads = byStream.get(read.stream.id());
        if (reads != null && reads.remove(read) && reads.isEmpty()) {
            byStream.remove(read.stream.id());
        }
    }

    long nextDueMs() {
        return byTime.isEmpty() ? Long.MAX_VALUE : byTime.first().dueMs;
    }

    void resumeDue(long nowMs) {
        while (nextDueMs() <= nowMs) {
            PendingRead read = byTime.first();
            remove(read);
            resume.accept(read);
        }
    }

    private void onChanged(int stream) {
        Set<PendingRead> reads = byStream.remove(stream);
        if (reads != null) {
            reads.forEach(byTime::remove);
            reads.forEach(resume);
        }
    }
}

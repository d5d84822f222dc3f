package io.corduroy.faults.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that an offset of a stream partition always names the same message, and that offsets have no gaps. Any thread. */
final class StreamOffsets {
    private final Map<Long, String> messages = new HashMap<>();
    private final Map<String, Long> offsets = new HashMap<>();
    private final List<String> violations = new ArrayList<>();
    private long endOffset;

    synchronized void onSeen(long offset, String message) {
        String otherMessage = messages.putIfAbsent(offset, message);
        if (otherMessage != null && !otherMessage.equals(message)) {
            violations.add("offset " + offset + " named " + otherMessage + " and later " + message);
        }
        Long otherOffset = offsets.putIfAbsent(message, offset);
        if (otherOffset != null && otherOffset != offset) {
            violations.add(message + " had offset " + otherOffset + " and later " + offset);
        }
        endOffset = Math.max(endOffset, offset + 1);
    }

    /** A reader that started at the earliest offset got a message, after {@code count} others. */
    synchronized void onRead(long count, long offset, String message) {
        if (offset != count) {
            violations.add("a reader got offset " + offset + " instead of " + count);
        }
        onSeen(offset, message);
    }

    /** One more than the highest offset seen. */
    synchronized long endOffset() {
        return endOffset;
    }

    synchronized List<String> violations() {
        return List.copyOf(violations);
    }
}

package io.corduroy.broker.journal;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The headers of open transactions' messages, which may have left the log's cache by the time of the commit. When the memory is full, the
 * oldest transaction loses its headers; that also disposes of rolled-back ones.
 */
final class KeptHeaders {
    private static final int ENTRY_BYTES = 160;

    /** @param record a MESSAGE record without the message's body */
    record Header(ByteBuffer record, long baseTimestampMs) {
        long bytes() {
            return ENTRY_BYTES + (long) record.capacity();
        }
    }

    private final long limitBytes;

    /** By transaction, oldest first, and by the message's address. */
    private final Map<Long, Map<Long, Header>> headers = new LinkedHashMap<>();

    private long usedBytes;

    KeptHeaders(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    void add(long transaction, long address, Header header) {
        headers.computeIfAbsent(transaction, absent -> new HashMap<>()).put(address, header);
        usedBytes += header.bytes();
        while (usedBytes > limitBytes) {
            take(headers.keySet().iterator().next());
        }
    }

    /** Removes a transaction's headers, and returns them by address. */
    Map<Long, Header> take(long transaction) {
        Map<Long, Header> taken = headers.isEmpty() ? null : headers.remove(transaction);
        if (taken == null) {
            return Map.of();
        }
        taken.values().forEach(each -> usedBytes -= each.bytes());
        return taken;
    }
}

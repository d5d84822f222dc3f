package io.corduroy.broker.stream;

import io.corduroy.log.WantedBatches;
import java.util.LinkedHashMap;
import java.util.Map;

/** Divides the log into windows, so that the readers of several streams pass through it together and share what is loaded. */
final class LogWindows {
    /** Where few others read, a response crosses windows until it has this size. */
    static final int MIN_RESPONSE_BYTES = 8 << 10;

    private static final int REMEMBERED = 64;

    private final long windowBytes;

    /** What readers have got from the latest windows, in the order of their first reads. */
    private final Map<Long, Long> servedBytes = new LinkedHashMap<>();

    LogWindows(long windowBytes) {
        this.windowBytes = Math.max(1, windowBytes);
    }

    /** The offset at which a response leaves its window. */
    long endOffset(StreamBatches batches, int maxBytes, long endOffset) {
        long window = -1;
        int minBytes = batches.hasBatch() && isMuchRead(batches.position()) ? 1 : MIN_RESPONSE_BYTES;
        for (long bytes = 0; batches.hasBatch() && bytes <= 2L * maxBytes; batches.advance()) {
            if (bytes >= minBytes && batches.position() / windowBytes != window) {
                return batches.offset();
            }
            window = batches.position() / windowBytes;
            bytes += batches.bytes();
        }
        return endOffset;
    }

    /** A reader has got the messages of these batches. */
    void onServed(StreamBatches batches) {
        for (; batches.hasBatch(); batches.advance()) {
            servedBytes.merge(batches.position() / windowBytes, batches.bytes(), Long::sum);
            if (servedBytes.size() > REMEMBERED) {
                servedBytes.remove(servedBytes.keySet().iterator().next());
            }
        }
    }

    /** Whether all readers together have lately wanted much of the log just before a position. */
    boolean isMuchRead(long position) {
        long window = position / windowBytes;
        long served = Math.max(servedBytes.getOrDefault(window - 1, 0L), servedBytes.getOrDefault(window - 2, 0L));
        return WantedBatches.isDense(served, windowBytes);
    }
}

package io.corduroy.server.link;

import io.corduroy.transport.Link;
import java.util.BitSet;

/** Reasons not to read from a link; it is read when there is none. On the link's loop only. */
final class ReadingPauses {

    /** Authentication is in progress; later frames wait for it. */
    static final int ADMISSION = 0;
    /** Too many commands are queued for other loops. A partition's reason is its number, from 1. */
    static final int HANDOVER = 1_000;
    /** The link is closing. */
    static final int FAREWELL = 1_001;
    /** Its user has exceeded the rate limit. */
    static final int RATE = 1_002;

    /** It has too many requests in progress; see {@link RequestWindow}. */
    static final int WINDOW = 1_003;
    /** It has too many mirror requests in progress; see {@link MirrorCalls}. */
    static final int MIRROR = 1_004;

    private final Link<?> link;
    private final BitSet reasons = new BitSet();

    ReadingPauses(Link<?> link) {
        this.link = link;
    }

    boolean has(int reason) {
        return reasons.get(reason);
    }

    void add(int reason) {
        if (reasons.isEmpty()) {
            link.pauseReading();
        }
        reasons.set(reason);
    }

    void remove(int reason) {
        if (reasons.get(reason)) {
            reasons.clear(reason);
            if (reasons.isEmpty()) {
                link.resumeReading();
            }
        }
    }
}

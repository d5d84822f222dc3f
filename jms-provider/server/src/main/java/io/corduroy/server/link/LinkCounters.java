package io.corduroy.server.link;

import io.corduroy.transport.RefusalLog;
import java.util.concurrent.atomic.LongAdder;

/** A node's connection counters. Any thread. */
public final class LinkCounters {

    final LongAdder accepted = new LongAdder();
    final LongAdder refused = new LongAdder();
    final LongAdder lost = new LongAdder();
    final RefusalLog refusals = new RefusalLog();

    /** Accepted clients. */
    public long accepted() {
        return accepted.sum();
    }

    /** Links that the server rejected: malformed frame, protocol violation, wrong password or connection limit. */
    public long refused() {
        return refused.sum();
    }

    /** Links of clients that ended without Bye. */
    public long lost() {
        return lost.sum();
    }
}

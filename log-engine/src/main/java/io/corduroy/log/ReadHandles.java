package io.corduroy.log;

import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the segment files held open to the most recently created or read ones. A deep backlog can have more segments
 * than the process has file descriptors. A closed file is reopened on demand.
 */
final class ReadHandles {
    private static final Logger LOG = LoggerFactory.getLogger(ReadHandles.class);

    private final Set<Segment> open = new LinkedHashSet<>();
    private final int maxOpen;

    ReadHandles(int maxOpen) {
        this.maxOpen = maxOpen;
    }

    /** Records a finished read of the segment, or its first write. */
    void onUsed(Segment segment) {
        open.remove(segment);
        open.add(segment);
    }

    void forget(Segment segment) {
        open.remove(segment);
    }

    /** Closes the least recently used files above the limit, except those that a task may be using. */
    void closeSurplus(FlushQueue flushes) {
        for (Iterator<Segment> i = open.iterator(); i.hasNext() && open.size() > maxOpen; ) {
            Segment segment = i.next();
            if (segment.sealed
                    && segment.end <= flushes.writtenPosition()
                    && !segment.dirty
                    && !flushes.needs(segment)
                    && segment.pendingReads == 0) {
                i.remove();
                close(segment);
            }
        }
    }

    private static void close(Segment segment) {
        try {
            segment.file.close();
        } catch (IOException e) {
            LOG.warn("cannot close a segment: file={}", segment.file.name(), e);
        }
    }
}

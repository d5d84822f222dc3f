package io.corduroy.log;

import io.corduroy.log.storage.DiskFullException;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The marker after the last batch; see the package documentation. The next flush overwrites it, so a later mark shows
 * how far a damaged write reached, and a missing one shows that the end is damaged. Older releases read a mark as
 * zeros.
 */
final class EndMark {
    static final int BYTES = BatchFormat.HEADER_BYTES;

    private static final Logger LOG = LoggerFactory.getLogger(EndMark.class);
    private static final long MAGIC = 0x454E_444F_464C_4F47L; // "ENDOFLOG"

    /** An empty file that records that this log uses end marks. */
    private static final String IN_USE = "end-marks";

    private EndMark() {}

    /** The mark for a position, or zeros if its segment has no room for one. */
    static ByteBuffer at(long position, long roomBytes) {
        if (roomBytes < BYTES) {
            return ByteBuffer.allocate((int) roomBytes);
        }
        return ByteBuffer.allocate(BYTES).putLong(Long.BYTES, MAGIC).putLong(BatchFormat.POSITION_OFFSET, ~position);
    }

    static boolean isAt(byte[] bytes, int offset, long position) {
        return BatchFormat.position(bytes, offset) == ~position
                && ByteBuffer.wrap(bytes, offset, BYTES).equals(at(position, BYTES));
    }

    static boolean isInUse(Storage storage) throws IOException {
        return storage.list().contains(IN_USE);
    }

    /** Call once the mark at the end of the log is durable. */
    static void recordUse(Storage storage) throws IOException {
        try {
            storage.create(IN_USE).close();
            storage.fsyncDirectory();
        } catch (DiskFullException e) { // the log must open, or no space can be freed
            LOG.debug("disk full, {} is created at the next start: directory={}", IN_USE, storage.location(), e);
        }
    }
}

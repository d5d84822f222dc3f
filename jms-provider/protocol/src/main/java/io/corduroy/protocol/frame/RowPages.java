package io.corduroy.protocol.frame;

import io.corduroy.protocol.message.TextEncoding;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Splits the result of an administrative request into frames. Internal. */
public final class RowPages {
    /** The size of a page, unless a single row is larger. */
    public static final int PAGE_BYTES = 256 << 10;

    /** A client that does not read its link can make the server buffer only tables of this size. */
    private static final int CONGESTED_BYTES = 16 << 10;

    /** The frame's own fields and the column names. */
    private static final int FRAME_BYTES = 2 << 10;

    private final int partition;
    private final long requestId;

    private final int maxBytes;

    /** For the response to one request. */
    public RowPages(int partition, long requestId, int maxFrameBytes) {
        this.partition = partition;
        this.requestId = requestId;

        this.maxBytes = maxFrameBytes - FRAME_BYTES;
    }

    /**
     * The frames to send in order: the pages, or one refusal.
     *
     * @param congested whether the link has unsent data and the request, having changed nothing, may be refused for that
     */
    public List<ServerFrame> frames(List<Map<String, String>> rows, boolean congested) {
        Table table = new Table();
        rows.forEach(table::add);
        return table.frames(congested);
    }

    /** An empty table, for a caller that makes its rows in steps. */
    public Table newTable() {
        return new Table();
    }

    /** Measures and pages rows as they are added, so that finishing takes no time per row. */
    public final class Table {
        private final List<ServerFrame> full = new ArrayList<>();
        private List<Map<String, String>> page = new ArrayList<>();
        private @Nullable CompactRow last;
        private long pageBytes;
        private long largestPageBytes;

        private Table() {}

        /** Appends a row, and returns its size in bytes. */
        public long add(Map<String, String> row) {
            long rowBytes = sizeOf(row);
            if (!page.isEmpty() && pageBytes + rowBytes > Math.min(PAGE_BYTES, maxBytes)) {
                full.add(new ServerFrame.MoreRows(partition, requestId, Collections.unmodifiableList(page)));
                page = new ArrayList<>();
                pageBytes = 0;
            }
            last = new CompactRow(row, last);
            page.add(last);
            pageBytes += rowBytes;
            largestPageBytes = Math.max(largestPageBytes, pageBytes);
            return rowBytes;
        }

        /** Ends the table; see {@link RowPages#frames}. */
        public List<ServerFrame> frames(boolean congested) {
            if (largestPageBytes > maxBytes) {
                return refusal(
                        ErrorCode.MESSAGE_TOO_LARGE,
                        "a row of the result does not fit into one frame; narrow it with --pattern or --limit");
            }
            if (congested && largestPageBytes > CONGESTED_BYTES) {
                return refusal(
                        ErrorCode.RESOURCE_EXHAUSTED,
                        "this connection has not yet read what was sent to it earlier; try again");
            }
            List<ServerFrame> frames = new ArrayList<>(full);
            frames.add(new ServerFrame.Rows(partition, requestId, Collections.unmodifiableList(page)));
            return frames;
        }
    }

    private List<ServerFrame> refusal(ErrorCode code, String text) {
        return List.of(new ServerFrame.Failed(partition, requestId, code, text));
    }

    /** An upper bound, which allows for columns that only other rows have. */
    private static long sizeOf(Map<String, String> row) {
        long bytes = 8;
        for (String cell : row.values()) {
            int length = TextEncoding.length(cell);
            bytes += length + (length < 127 ? 1 : 3);
        }
        return bytes;
    }
}

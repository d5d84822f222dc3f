package io.corduroy.protocol.frame;

import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.ProtocolVersion;
import io.corduroy.protocol.message.TextEncoding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Cuts the table that answers an administrative request into frames. Internal. */
public final class RowPages {
    /** The size of a page, unless a single row is larger. */
    public static final int PAGE_BYTES = 256 << 10;

    /** A client that does not read its link can make the server buffer only tables of this size. */
    private static final int CONGESTED_BYTES = 16 << 10;

    /** The frame's own fields and the column names. */
    private static final int FRAME_BYTES = 2 << 10;

    private final int partition;
    private final long requestId;
    private final int version;
    private final int maxBytes;

    /** For the response to one request, to a client that speaks a protocol version. */
    public RowPages(int partition, long requestId, int version, int maxFrameBytes) {
        this.partition = partition;
        this.requestId = requestId;
        this.version = version;
        this.maxBytes = maxFrameBytes - FRAME_BYTES;
    }

    /**
     * The frames to send in order: the pages, or one refusal.
     *
     * @param congested whether the link has unsent data and the request, having changed nothing, may be refused for that
     */
    public List<ServerFrame> frames(List<Map<String, String>> rows, boolean congested) {
        long pageLimit = version >= ProtocolVersion.V3 ? Math.min(PAGE_BYTES, maxBytes) : Long.MAX_VALUE;
        List<ServerFrame> frames = new ArrayList<>();
        int start = 0;
        long bytes = 0;
        for (int i = 0; i < rows.size(); i++) {
            long rowBytes = sizeOf(rows.get(i));
            if (i > start && bytes + rowBytes > pageLimit) {
                frames.add(new ServerFrame.MoreRows(partition, requestId, List.copyOf(rows.subList(start, i))));
                start = i;
                bytes = 0;
            }
            bytes += rowBytes;
            if (bytes > maxBytes) {
                return refusal(
                        ErrorCode.MESSAGE_TOO_LARGE,
                        "the result does not fit into one frame; narrow it with --pattern or --limit, or upgrade the client");
            }
            if (congested && bytes > CONGESTED_BYTES) {
                return refusal(
                        ErrorCode.RESOURCE_EXHAUSTED,
                        "this connection has not yet read what was sent to it earlier; try again");
            }
        }
        frames.add(new ServerFrame.Rows(partition, requestId, List.copyOf(rows.subList(start, rows.size()))));
        return frames;
    }

    private List<ServerFrame> refusal(ErrorCode code, String text) {
        return List.of(new ServerFrame.Failed(partition, requestId, code, text));
    }

    /** An upper bound, which allows for columns that only other rows have. */
    private static long sizeOf(Map<String, String> row) {
        long bytes = 8;
        for (String cell : row.values()) {
            int length = TextEncoding.encode(cell).length;
            bytes += length + (length < 127 ? 1 : 3);
        }
        return bytes;
    }
}

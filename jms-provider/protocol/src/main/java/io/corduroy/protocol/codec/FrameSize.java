package io.corduroy.protocol.codec;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.BatchSummary;
import io.corduroy.protocol.value.BranchId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/** Estimates the memory of a queued frame without encoding it: exact for large fields, a constant for the others. */
final class FrameSize {

    private static final int FIXED_BYTES = 64;
    private static final int SHORT_WIRE_BYTES = 20;
    private static final int RANGE_BYTES = 32;
    private static final int CELL_BYTES = 16;
    private static final int BRANCH_BYTES = 2 * BranchId.MAX_HALF_BYTES;

    private FrameSize() {}

    static int onWire(Frame frame) {
        boolean isShort = frame instanceof ClientFrame.Receipt
                || (frame instanceof ClientFrame.Credit credit && credit.byteLimit() == 0)
                || (frame instanceof ClientFrame.Acknowledge acknowledge
                        && acknowledge.ranges().size() == 1);
        return isShort ? SHORT_WIRE_BYTES : of(frame);
    }

    static int of(Frame frame) {
        // The frequent ones first.
        if (frame instanceof ServerFrame.Deliver deliver) {
            return clamp(withPayload(deliver.message())
                    + (long) deliver.origin().destination().length()
                    + deliver.origin().reason().length());
        }
        if (frame instanceof ClientFrame.Send send) {
            return withPayload(send.message());
        }
        if (frame instanceof ClientFrame.SendRun run) {
            long bytes = 0;
            for (ClientFrame.Send send : run.sends()) {
                bytes += withPayload(send.message());
            }
            return clamp(bytes);
        }
        if (frame instanceof ClientFrame.Receipt) {
            return FIXED_BYTES;
        }
        if (frame instanceof ClientFrame.Acknowledge acknowledge) {
            return withRanges(acknowledge.ranges());
        }
        if (frame instanceof ClientFrame.SendChunk chunk) {
            return withPayload(chunk.bytes());
        }
        if (frame instanceof ServerFrame.Fetched fetched) {
            return withPayload(fetched.messages());
        }
        if (frame instanceof ServerFrame.Chunk chunk) {
            return withPayload(chunk.bytes());
        }
        if (frame instanceof ClientFrame.Append append) {
            return withPayload(append.messages())
                    + append.summary().map(BatchSummary::messageBytes).orElse(0);
        }
        if (frame instanceof ClientFrame.GroupCall call) {
            return withPayload(call.request());
        }
        if (frame instanceof ServerFrame.GroupReply reply) {
            return withPayload(reply.response());
        }
        if (frame instanceof ClientFrame.TransactionCall call) {
            return withPayload(call.request());
        }
        if (frame instanceof ServerFrame.TransactionReply reply) {
            return withPayload(reply.response());
        }
        if (frame instanceof ClientFrame.MirrorCall call) {
            return withPayload(call.request());
        }
        if (frame instanceof ServerFrame.MirrorReply reply) {
            return withPayload(reply.response());
        }
        if (frame instanceof ClientFrame.Release release) {
            return withRanges(release.ranges());
        }
        if (frame instanceof ClientFrame.CloseConsumer close) {
            return withRanges(close.kept());
        }
        if (frame instanceof ClientFrame.OpenConsumer open) {
            return clamp(withRanges(open.held()) + open.selector().length() + sizeOf(open.redelivery()));
        }
        if (frame instanceof ClientFrame.Admin admin) {
            return clamp(FIXED_BYTES + sizeOf(admin.arguments()));
        }
        if (frame instanceof ClientFrame.OpenDestination open) {
            return clamp(FIXED_BYTES + sizeOf(open.settings()));
        }
        if (frame instanceof ServerFrame.DestinationOpened opened) {
            return clamp(FIXED_BYTES + sizeOf(opened.settings()));
        }
        if (frame instanceof ServerFrame.Failed failed) {
            return FIXED_BYTES + failed.text().length();
        }
        if (frame instanceof ServerFrame.SendRejected rejected) {
            return FIXED_BYTES + rejected.text().length();
        }
        if (frame instanceof ClientFrame.Processing processing) {
            return withRanges(processing.ranges());
        }
        if (frame instanceof ClientFrame.Reauthenticate renewal) {
            return FIXED_BYTES + renewal.token().length();
        }
        if (frame instanceof ClientFrame.Read read) {
            return FIXED_BYTES + read.selector().length();
        }
        if (frame instanceof ServerFrame.Branches branches) {
            return clamp(FIXED_BYTES + (long) BRANCH_BYTES * branches.branches().size());
        }
        if (frame instanceof ServerFrame.MoreRows page) {
            return clamp(FIXED_BYTES
                    + page.rows().stream().mapToLong(FrameSize::sizeOf).sum());
        }
        if (frame instanceof ServerFrame.Rows rows) {
            return clamp(FIXED_BYTES
                    + rows.rows().stream().mapToLong(FrameSize::sizeOf).sum());
        }
        return FIXED_BYTES;
    }

    private static int withPayload(ByteBuffer payload) {
        return clamp((long) FIXED_BYTES + payload.remaining());
    }

    private static int withRanges(List<?> ranges) {
        return clamp(FIXED_BYTES + (long) RANGE_BYTES * ranges.size());
    }

    private static long sizeOf(Map<String, String> cells) {
        long size = 0;
        for (Map.Entry<String, String> cell : cells.entrySet()) {
            size += CELL_BYTES + cell.getKey().length() + cell.getValue().length();
        }
        return size;
    }

    private static int clamp(long size) {
        return (int) Math.min(Integer.MAX_VALUE, size);
    }
}

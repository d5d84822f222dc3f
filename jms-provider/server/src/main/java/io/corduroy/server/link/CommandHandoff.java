package io.corduroy.server.link;

import io.corduroy.protocol.frame.ClientFrame.Acknowledge;
import io.corduroy.protocol.frame.ClientFrame.Append;
import io.corduroy.protocol.frame.ClientFrame.Command;
import io.corduroy.protocol.frame.ClientFrame.Credit;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import io.corduroy.protocol.frame.ClientFrame.Processing;
import io.corduroy.protocol.frame.ClientFrame.Receipt;
import io.corduroy.protocol.frame.ClientFrame.Release;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.frame.ClientFrame.SendChunk;
import io.corduroy.protocol.frame.ClientFrame.SendRun;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.server.partition.PartitionAcceptor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Passes a link's commands to partitions on other loops, with one task per burst and partition. Pauses the link while
 * too many bytes are in flight. Owned by the link's loop.
 */
final class CommandHandoff {

    static final int BURST_BYTES = 256 * 1024;
    private static final long HIGH_BYTES = 2 * 1024 * 1024;
    private static final long LOW_BYTES = 512 * 1024;

    /** The weight of a command whose cost can grow with the partition's state. It limits how many a task runs. */
    private static final int RARE_COMMAND_BYTES = 8 * 1024;

    private static final int MESSAGE_BYTES = 32;

    private final ClientInstanceId client;

    /** Shared by all links. While it is negative, each waits for its own burst. */
    private final AtomicLong roomBytes;

    private final ReadingPauses pauses;
    private final Executor linkLoop;
    private final @Nullable SharedHandoff shared;
    private final AtomicLong underWayBytes = new AtomicLong();
    private volatile boolean paused;
    private volatile long resumeAtBytes;

    // Owned by the link's loop.
    private List<Command> burst = new ArrayList<>();
    private int burstBytes;
    private @Nullable PartitionAcceptor destination;

    /** @param shared null for a link whose turn ends before that of its loop, so that it would wait for other sockets to be read */
    CommandHandoff(
            ClientInstanceId client,
            ReadingPauses pauses,
            Executor linkLoop,
            AtomicLong roomBytes,
            @Nullable SharedHandoff shared) {
        this.shared = shared;
        this.roomBytes = roomBytes;
        this.client = client;
        this.pauses = pauses;
        this.linkLoop = linkLoop;
    }

    /** Takes a command whose payloads may be kept. */
    void add(PartitionAcceptor target, Command command, int bytes) {
        if (destination != target) {
            endBurst();
            destination = target;
        }
        burst.add(command);
        burstBytes += Math.max(bytes, workOf(command));
        if (burstBytes >= BURST_BYTES) {
            endBurst();
        }
    }

    /** The work of a command, as the bytes of sends that cost as much. */
    private static int workOf(Command command) {
        if (command instanceof Acknowledge acknowledge) {
            return workOf(acknowledge.ranges());
        } else if (command instanceof Release release) {
            return workOf(release.ranges());
        } else if (command instanceof OpenConsumer open) {
            return Math.max(RARE_COMMAND_BYTES, workOf(open.held()));
        }
        boolean frequent = command instanceof Send
                || command instanceof SendRun
                || command instanceof Receipt
                || command instanceof Credit
                || command instanceof Processing
                || command instanceof SendChunk
                || command instanceof Append;
        return frequent ? 0 : RARE_COMMAND_BYTES;
    }

    private static int workOf(List<LaneRange> ranges) {
        long messages = 0;
        for (LaneRange range : ranges) {
            messages += Math.min(range.lastSequence() - range.firstSequence(), HIGH_BYTES);
        }
        return (int) Math.min(messages * MESSAGE_BYTES, HIGH_BYTES + 1);
    }

    /** Submits all commands now. Call before any other call to a partition. */
    void flush() {
        endBurst();
        if (shared != null) {
            shared.flush();
        }
    }

    /** Submits the collected commands by the end of the loop's turn. Call at the end of the link's turn. */
    void endBurst() {
        PartitionAcceptor target = destination;
        if (target == null || burst.isEmpty()) {
            return;
        }
        List<Command> commands = burst;
        int bytes = burstBytes;
        burst = new ArrayList<>();
        burstBytes = 0;
        boolean crowded = roomBytes.addAndGet(-bytes) < 0 && bytes >= RARE_COMMAND_BYTES;
        if (underWayBytes.addAndGet(bytes) > HIGH_BYTES || crowded) {
            resumeAtBytes = crowded ? 0 : LOW_BYTES;
            paused = true;
            pauses.add(ReadingPauses.HANDOVER);
        }
        Runnable task = () -> {
            commands.forEach(command -> target.execute(client, command));
            roomBytes.addAndGet(bytes);
            if (underWayBytes.addAndGet(-bytes) <= resumeAtBytes && paused) {
                linkLoop.execute(this::resume);
            }
        };
        if (shared == null) {
            target.loop().execute(task);
        } else {
            shared.add(target.loop(), task, bytes);
        }
    }

    private void resume() {
        if (underWayBytes.get() <= resumeAtBytes) {
            paused = false;
            pauses.remove(ReadingPauses.HANDOVER);
        }
    }
}

package io.corduroy.broker.admin;

import io.corduroy.broker.destination.ArrivalKind;
import io.corduroy.broker.destination.Backlog;
import io.corduroy.broker.destination.ExceededLimit;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.MessageLoad;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.destination.Origin;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The room that an operator's move finds at its target. The move stops at the first message that does not fit, whatever the
 * overflow policy is, so that it never pushes messages out.
 *
 * <p>A target on this partition is looked at for each message. Any other is asked before each slice, once the previous slice
 * has arrived.
 */
final class MoveRoom {
    private static final int MAX_REPORTS_WITHOUT_BYTES = 2_000;

    /** The most that forwarding adds to a record's head, apart from the name of its origin. */
    private static final int FORWARDING_BYTES = 56;

    private final PartitionContext context;
    private final DestinationParts parts;
    private final IncrementalTasks chores;
    private final DestinationName target;

    /** The target or its outbox. */
    private final DestinationName local;

    /** Null if the target has to be looked at again. */
    private @Nullable Backlog backlog;

    /** Admitted since the last slice was appended. */
    private MessageLoad slice = MessageLoad.NONE;

    private boolean hasMoved;
    private int reportsWithoutBytes;
    private String whyStopped = "";
    private long skipped;

    MoveRoom(
            PartitionContext context,
            DestinationParts parts,
            IncrementalTasks chores,
            DestinationName target,
            DestinationName local) {
        this.context = context;
        this.parts = parts;
        this.chores = chores;
        this.target = target;
        this.local = local;
    }

    /** Whether the room is not known now. If so, the task is added again later. */
    boolean defers(IncrementalTasks.SteppedTask task) {
        if (!whyStopped.isEmpty()) {
            return false;
        }
        if (local.isOutbox()) {
            if (backlog == null) {
                ask(task);
                return true;
            }
            return false;
        }
        Destination queue = context.state().destination(local);
        backlog = queue == null ? null : parts.quotas().backlogOf(queue);
        if (queue != null && queue.hasUncountedBytes()) {
            chores.addAtNextTurn(task);
            return true;
        }
        return false;
    }

    private void ask(IncrementalTasks.SteppedTask task) {
        Runnable read = () -> {
            Destination outbox = context.state().destination(local);
            MessageLoad forwarding = outbox == null ? MessageLoad.NONE : outbox.backlog();
            context.shell().forwarder().orElseThrow().readFullestQueuePartition(target, row -> {
                row.ifPresentOrElse(
                        cells -> onReport(cells, forwarding),
                        () -> whyStopped = target + " did not respond; try again");
                chores.add(task);
            });
        };
        if (!hasMoved) {
            read.run();
            return;
        }
        context.journal()
                .whenApplied(() -> parts.outboxes().whenForwarded(local, stuck -> {
                    if (stuck.isPresent()) {
                        whyStopped = stuck.get();
                        chores.add(task);
                    } else {
                        read.run();
                    }
                }));
    }

    /** A report lacks the bytes while the target is counting them. */
    private void onReport(Map<String, String> row, MessageLoad forwarding) {
        Backlog reported = Backlog.parse(target, row);
        if (reported.settings().maxBytes() == 0
                || !AdminColumn.BYTES.textIn(row).isEmpty()) {
            backlog = reported.plus(forwarding);
            reportsWithoutBytes = 0;
        } else if (++reportsWithoutBytes == MAX_REPORTS_WITHOUT_BYTES) {
            whyStopped =
                    target + " has max-bytes and has not counted its bytes; try again when \"queue stat\" shows them";
        }
    }

    /** Whether {@link #admits} needs the length of the message. */
    boolean needsLength() {
        return whyStopped.isEmpty() && backlog != null && backlog.settings().maxBytes() > 0;
    }

    /** The most that a message of this length takes at the target. A forwarded one stores where it came from. */
    long atTarget(long bytes, DestinationName source, Origin origin) {
        return local.isOutbox()
                ? bytes + FORWARDING_BYTES + Math.max(lengthOf(origin.destination()), lengthOf(Origin.textOf(source)))
                : bytes;
    }

    private static int lengthOf(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Whether the next message may move. After the first that may not, all others are only counted. */
    boolean admits(long bytes) {
        ExceededLimit full = backlog == null || !whyStopped.isEmpty()
                ? null
                : backlog.plus(slice).overflow(ArrivalKind.MOVE, bytes);
        whyStopped = full == null ? whyStopped : full.text();
        if (whyStopped.isEmpty()) {
            slice = slice.plus(1, bytes);
            return true;
        }
        skipped++;
        return false;
    }

    /** The admitted messages are appended. */
    void onAppended() {
        Destination queue = local.isOutbox() ? null : context.state().destination(local);
        if (slice.count() > 0 && queue != null) {
            parts.quotas().onAppended(queue, slice, LogKind.DURABLE, null);
        } else if (slice.count() > 0 && backlog != null && backlog.limits(ArrivalKind.MOVE)) {
            backlog = null;
        }
        hasMoved |= slice.count() > 0;
        slice = MessageLoad.NONE;
    }

    /** The messages that matched and were left behind. */
    long skipped() {
        return skipped;
    }

    /** Why they were; empty if there are none. */
    String detail() {
        return skipped == 0 ? "" : AdminColumn.STOPPED + whyStopped;
    }
}

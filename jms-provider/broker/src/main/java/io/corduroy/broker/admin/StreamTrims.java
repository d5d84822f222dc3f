package io.corduroy.broker.admin;

import io.corduroy.broker.attachment.RequestRefused;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.stream.StreamReads;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.destination.Compaction;
import io.corduroy.protocol.frame.Row;
import io.corduroy.protocol.stream.StreamStart;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.ArrayDeque;
import java.util.List;

/** Advances the start of stream partitions on request. The requests take turns, and one record at most is unapplied. */
final class StreamTrims {

    private final PartitionState state;
    private final Journal journal;
    private final StreamReads reads;
    private final ArrayDeque<Trim> waiting = new ArrayDeque<>();
    private boolean active;

    /** @param offset the new start, unless it is below the present one */
    private record Trim(AdminCall call, Destination stream, long offset, String detail) {}

    StreamTrims(PartitionState state, Journal journal, StreamReads reads) {
        this.state = state;
        this.journal = journal;
        this.reads = reads;
    }

    void trim(AdminCall call, Destination stream) throws RequestRefused, InvalidArgumentException {
        check(stream);
        StreamStart before = StreamStart.parse(call.request().required(AdminArgument.BEFORE));
        if (before.value() == Streams.LATEST) {
            begin(call, stream, stream.endOffset());
        } else if (!before.isOffset()) {
            reads.search(
                    stream,
                    before.value(),
                    (found, timestampMs) ->
                            begin(call, stream, found == Streams.NOT_FOUND ? stream.endOffset() : found));
        } else if (before.value() <= stream.endOffset()) {
            begin(call, stream, before.value());
        } else {
            throw new InvalidArgumentException(StreamStart.outOfRange(
                    stream.name().name(),
                    stream.name().queuePartition(),
                    before.value(),
                    stream.startOffset(),
                    stream.endOffset()));
        }
    }

    private void check(Destination stream) throws RequestRefused {
        if (stream.isDeleted()) {
            throw new RequestRefused(ErrorCode.DESTINATION_UNKNOWN, stream.name() + " was deleted");
        }
        if (!stream.settings().stream()) {
            throw new RequestRefused(ErrorCode.DESTINATION_CONFLICT, StreamReads.notAStream(stream));
        }
        if (stream.settings().compaction().policy() == Compaction.Policy.ON) {
            throw new RequestRefused(
                    ErrorCode.IN_USE,
                    stream.name() + " keeps the newest value of every key; to trim it, set compact to with-retention");
        }
        if (state.replays().isPinned(stream)) {
            throw new RequestRefused(
                    ErrorCode.RESOURCE_EXHAUSTED,
                    stream.name() + " is being replayed to a subscription; try again when that has finished");
        }
    }

    private void begin(AdminCall call, Destination stream, long wanted) {
        long offset = Math.min(wanted, stream.stableOffset());
        Trim trim = new Trim(call, stream, offset, offset < wanted ? "stopped at an open Kafka transaction" : "");
        if (call.request().flag(AdminArgument.DRY_RUN)) {
            respond(trim);
            return;
        }
        waiting.add(trim);
        if (!active) {
            active = true;
            advance();
        }
    }

    /** Ends the requests that need no further record, and appends one for the next. */
    private void advance() {
        while (!waiting.isEmpty()) {
            if (journal.unapplied.isAltering() || append(waiting.remove())) {
                journal.whenApplied(this::advance);
                return;
            }
        }
        active = false;
    }

    /** Returns false if the request has ended instead. */
    private boolean append(Trim trim) {
        if (!trim.stream.isDeleted() && trim.stream.startOffset() >= trim.offset) {
            respond(trim);
            return false;
        }
        try {
            check(trim.stream);
        } catch (RequestRefused e) {
            trim.call.fail(e.code, String.valueOf(e.getMessage()));
            return false;
        }
        Lane lane = trim.stream.laneIfPresent(Streams.LANE);
        long first = lane == null ? -1 : lane.nextRetained(0);
        long end = first < 0
                ? trim.offset
                : Math.min(trim.offset, first + state.tuning().get(Threshold.ENTRIES_PER_RECORD));
        journal.append(journal.write.letGo(trim.stream.id(), new int[] {Streams.LANE}, new long[] {end}), trim.stream);
        waiting.add(trim);
        return true;
    }

    private static void respond(Trim trim) {
        Destination stream = trim.stream;
        trim.call.respond(List.of(new Row(trim.call.verb())
                .set(AdminColumn.NAME, stream.name().name())
                .set(AdminColumn.STREAM_PARTITION, stream.name().queuePartition())
                .set(AdminColumn.START_OFFSET, Math.max(stream.startOffset(), trim.offset))
                .set(AdminColumn.END_OFFSET, stream.endOffset())
                .set(AdminColumn.DETAIL, trim.detail)));
    }
}

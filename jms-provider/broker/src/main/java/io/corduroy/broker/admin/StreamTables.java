package io.corduroy.broker.admin;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.record.CompactionMark;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.stream.StreamReads;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.admin.ReplayPoint;
import io.corduroy.protocol.frame.Row;
import io.corduroy.protocol.stream.StreamStart;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The offsets of a stream partition, and the lag of its subscriptions. */
record StreamTables(StreamReads reads) {

    /** The rows of {@link AdminVerb#STREAM_LAG}, oldest subscription first. */
    ListSource<Subscription> lags(Destination stream) throws InvalidArgumentException {
        requireStream(stream);
        return new ListSource<Subscription>(
                        action -> stream.subscriptions().stream()
                                .filter(Subscription::isDurable)
                                .forEach(action),
                        each -> each.spec().name(),
                        each -> each.isDeleted() ? Optional.empty() : Optional.of(lag(each)))
                .rankedBy(Subscription::id);
    }

    private static void requireStream(Destination stream) throws InvalidArgumentException {
        if (!stream.settings().stream()) {
            throw new InvalidArgumentException(StreamReads.notAStream(stream));
        }
    }

    /** Responds to {@link AdminVerb#STREAM_OFFSETS}. */
    void respond(AdminCall call, Destination stream) throws InvalidArgumentException {
        requireStream(stream);
        AdminRequest request = call.request();
        StreamStart at = StreamStart.parse(request.text(AdminArgument.AT).orElse("latest"));
        reads.search(stream, at.isOffset() ? Streams.LATEST : at.value(), (found, timestampMs) -> {
            Row row = offsets(request.verb(), stream);
            long offset = at.isOffset() ? Math.max(stream.startOffset(), Math.min(found, at.value())) : found;
            if (request.text(AdminArgument.AT).isPresent()) {
                row.set(AdminColumn.OFFSET, offset == Streams.NOT_FOUND ? stream.stableOffset() : offset);
            }
            call.respond(List.of(row));
        });
    }

    private Map<String, String> lag(Subscription subscription) {
        Row row = offsets(AdminVerb.STREAM_LAG, subscription.destination());
        row.set(AdminColumn.SUBSCRIPTION, subscription.spec().name());
        row.set(AdminColumn.CLIENT_ID, subscription.spec().clientId());
        row.set(AdminColumn.LAG, subscription.lag());
        row.set(AdminColumn.CONSUMERS, SubscriptionTotals.consumersOf(subscription));
        return row;
    }

    private static Row offsets(AdminVerb verb, Destination stream) {
        Row row = new Row(verb);
        row.set(AdminColumn.NAME, stream.name().name());
        row.set(AdminColumn.STREAM_PARTITION, stream.name().queuePartition());

        row.set(AdminColumn.START_OFFSET, stream.startOffset());
        row.set(AdminColumn.END_OFFSET, stream.endOffset());
        row.set(AdminColumn.RETAINED_BYTES, stream.retainedBytes());
        Lane lane = stream.laneIfPresent(Streams.LANE);
        row.set(AdminColumn.STORED, lane == null ? 0 : lane.liveCount());
        if (stream.settings().compacts()) {
            CompactionMark mark = stream.compactionMark();
            row.set(AdminColumn.COMPACTED_TO, stream.endOffset() - stream.uncompactedCount());
            row.set(AdminColumn.COMPACTED_AT, mark.passMs() == 0 ? "" : ReplayPoint.textOf(mark.passMs()));
        }
        return row;
    }
}

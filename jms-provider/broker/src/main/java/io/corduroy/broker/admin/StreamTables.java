package io.corduroy.broker.admin;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.record.CompactionMark;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.stream.StreamReads;
import io.corduroy.protocol.AdminArgument;
import io.corduroy.protocol.AdminColumn;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.InvalidArgumentException;
import io.corduroy.protocol.ReplayPoint;
import io.corduroy.protocol.stream.StreamStart;
import io.corduroy.protocol.stream.Streams;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The offsets of a stream partition, and the lag of its subscriptions. */
record StreamTables(StreamReads reads) {

    /** The rows of {@link AdminVerb#STREAM_LAG}, oldest subscription first. */
    ListQuery.Source<Subscription> lags(Destination stream) throws InvalidArgumentException {
        requireStream(stream);
        return new ListQuery.Source<>() {
            @Override
            public void forEach(Consumer<Subscription> action) {
                stream.subscriptions().stream().filter(Subscription::isDurable).forEach(action);
            }

            @Override
            public String name(Subscription item) {
                return item.spec().name();
            }

            @Override
            public int rank(Subscription item) {
                return item.id();
            }

            @Override
            public Optional<Map<String, String>> row(Subscription item) {
                return item.isDeleted() ? Optional.empty() : Optional.of(lag(item));
            }
        };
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
            Map<AdminColumn, String> cells = cells(stream);
            long offset = at.isOffset() ? Math.max(stream.startOffset(), Math.min(found, at.value())) : found;
            if (request.text(AdminArgument.AT).isPresent()) {
                cells.put(
                        AdminColumn.OFFSET,
                        Long.toString(offset == Streams.NOT_FOUND ? stream.stableOffset() : offset));
            }
            call.respond(List.of(AdminTables.row(request.verb(), cells)));
        });
    }

    private Map<String, String> lag(Subscription subscription) {
        Map<AdminColumn, String> cells = cells(subscription.destination());
        cells.put(AdminColumn.SUBSCRIPTION, subscription.spec().name());
        cells.put(AdminColumn.CLIENT_ID, subscription.spec().clientId());
        cells.put(AdminColumn.LAG, AdminTables.text(subscription.lag()));
        cells.put(AdminColumn.CONSUMERS, AdminTables.text(SubscriptionTotals.consumersOf(subscription)));
        return AdminTables.row(AdminVerb.STREAM_LAG, cells);
    }

    private Map<AdminColumn, String> cells(Destination stream) {
        Map<AdminColumn, String> cells = new EnumMap<>(AdminColumn.class);
        cells.put(AdminColumn.NAME, stream.name().name());
        cells.put(AdminColumn.STREAM_PARTITION, Integer.toString(stream.name().queuePartition()));

        cells.put(AdminColumn.START_OFFSET, Long.toString(stream.startOffset()));
        cells.put(AdminColumn.END_OFFSET, Long.toString(stream.endOffset()));
        cells.put(AdminColumn.RETAINED_BYTES, Long.toString(stream.retainedBytes()));
        Lane lane = stream.laneIfPresent(Streams.LANE);
        cells.put(AdminColumn.STORED, Long.toString(lane == null ? 0 : lane.liveCount()));
        if (stream.settings().compacts()) {
            CompactionMark mark = stream.compactionMark();
            cells.put(AdminColumn.COMPACTED_TO, Long.toString(stream.endOffset() - stream.uncompactedCount()));
            cells.put(AdminColumn.COMPACTED_AT, mark.passMs() == 0 ? "" : ReplayPoint.textOf(mark.passMs()));
        }
        return cells;
    }
}

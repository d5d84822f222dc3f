package io.corduroy.broker.replay;

import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.ReplayPoint;
import io.corduroy.protocol.frame.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows of a trace: events in log order, followed by the present state and by what is unknown. */
final class TraceEvents {
    static final int MAX_ROWS = 500;

    private final int partition;
    private final List<Event> events = new ArrayList<>();
    private long omitted;

    /** A row under construction. */
    static final class Event {
        private final Row row = new Row(AdminVerb.MESSAGE_TRACE);
        private long address = Long.MAX_VALUE;
        private long transaction;

        Event at(long recordAddress, long timeMs) {
            address = recordAddress;
            row.set(AdminColumn.TIME, ReplayPoint.textOf(timeMs));
            return this;
        }

        Event at(RecordBatch batch, int index) {
            return at(RelocatedRecord.address(batch.position(), index), batch.baseTimestampMs());
        }

        Event on(@Nullable Destination destination) {
            row.set(
                    AdminColumn.NAME,
                    destination == null ? "(deleted)" : destination.name().name());
            return this;
        }

        Event of(Subscription subscription) {
            row.set(AdminColumn.SUBSCRIPTION, subscription.spec().name());
            return on(subscription.destination());
        }

        /** 0 is no transaction. */
        Event in(long transactionId) {
            transaction = transactionId;
            if (transactionId != 0) {
                row.set(AdminColumn.TRANSACTION, "#" + transactionId);
            }
            return this;
        }
    }

    TraceEvents(int partition) {
        this.partition = partition;
    }

    Event add(String name, String detail) {
        Event event = eventOf(name, detail);
        if (events.size() < MAX_ROWS) {
            events.add(event);
        } else {
            omitted++;
        }
        return event;
    }

    private Event eventOf(String name, String detail) {
        Event event = new Event();
        event.row.set(AdminColumn.PARTITION, partition);
        event.row.set(AdminColumn.EVENT, name);
        event.row.set(AdminColumn.DETAIL, detail);
        return event;
    }

    Set<Long> transactions() {
        return events.stream()
                .map(event -> event.transaction)
                .filter(id -> id != 0)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    List<Map<String, String>> rows() {
        Stream<Event> limit = omitted == 0
                ? Stream.of()
                : Stream.of(
                        eventOf("unknown", omitted + " more rows exceed the limit of " + MAX_ROWS + " per partition"));
        return Stream.concat(events.stream().sorted(Comparator.comparingLong(event -> event.address)), limit)
                .<Map<String, String>>map(event -> event.row)
                .toList();
    }
}

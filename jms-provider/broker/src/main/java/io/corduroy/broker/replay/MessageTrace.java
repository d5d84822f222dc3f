package io.corduroy.broker.replay;

import io.corduroy.broker.index.BatchSpan;
import io.corduroy.broker.index.LaneEntry;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.MoveReason;
import io.corduroy.broker.record.RecordType;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.broker.record.ReplayKind;
import io.corduroy.broker.record.SettlementRecord;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.log.RecordBatch;
import io.corduroy.log.SegmentInfo;
import io.corduroy.protocol.admin.ReplayPoint;
import java.util.ArrayList;
import java.util.List;

/** Collects the events of a message from one partition's log, and reports gaps in that history. */
final class MessageTrace {
    private final LogWork work;
    private final PartitionState state;

    private final ReplayResponse response;
    private final MessageSearch search;
    private final TraceEvents events;

    MessageTrace(LogWork work, String id, ReplayResponse response) {
        this.work = work;
        this.state = work.state;

        this.response = response;
        this.search = new MessageSearch(work, id);
        this.events = new TraceEvents(work.port.partition());
    }

    void start() {
        List<Destination> all = new ArrayList<>();
        state.destinations().forEach(all::add);
        search.find(all, search.identity == null || search.identity.logId() == state.logId(), this::readSettlements);
    }

    private boolean wasIssuedHere() {
        return search.identity != null && state.split().hasIssued(search.identity);
    }

    /** Every log of a split has the earlier records. Each reports on the destinations that it has kept. */
    private boolean isOfAnotherLog(MessageSearch.Copy copy) {
        return state.split().predates(copy.message())
                && !state.split().hasKept(copy.message().destination());
    }

    private void readSettlements() {
        if (search.copies.stream().anyMatch(copy -> state.split().predates(copy.message()))) {
            search.entries.removeIf(entry -> !state.split().hasKept(entry.destination()));
        }
        if (search.entries.isEmpty()) {
            search.copies.removeIf(copy -> isOfAnotherLog(copy) && !isScheduled(copy));
        }
        if (search.copies.isEmpty()) {
            if (wasIssuedHere()) {
                events.add(
                        "unknown",
                        "no record of this message was found: it was consumed and its log segment deleted, or it was never stored"
                                + " (NON_PERSISTENT, or sent to a topic without retention or durable subscription)");
            }
            respond();
            return;
        }
        search.copies.forEach(this::addStored);
        List<BatchSpan> spans = new ArrayList<>(List.of(search.unindexedFrom(firstPosition())));
        for (LaneEntry entry : search.entries) {
            subscriptionsOf(entry).stream()
                    .limit(TraceEvents.MAX_ROWS)
                    .forEach(each ->
                            spans.addAll(state.traceIndex().ofEntry(each.id(), entry.lane(), entry.sequence())));
        }
        search.scan(search.entries.isEmpty() ? List.of() : spans, this::visit, this::readTransactions);
    }

    /** Lower bound of the positions of records about the message. */
    private long firstPosition() {
        return search.copies.get(0).relocated() ? 0 : search.copies.get(0).position();
    }

    private List<Subscription> subscriptionsOf(LaneEntry entry) {
        Destination destination = state.destination(entry.destination());
        return destination == null
                ? List.of()
                : destination.subscriptions().stream()
                        .filter(Subscription::isDurable)
                        .toList();
    }

    private void addStored(MessageSearch.Copy copy) {
        MessageRecord message = copy.message();
        long address = RelocatedRecord.address(copy.position(), copy.index());
        if (!isOfAnotherLog(copy) && (!copy.relocated() || copy.equals(search.copies.get(0)))) {
            boolean forwarded = message.origin().isElsewhere();
            events.add(forwarded ? "forwarded" : "sent", forwarded ? "from another partition" : describe(message))
                    .at(copy.relocated() ? 0 : address, copy.storedMs())
                    .on(state.destination(message.destination()))
                    .in(message.transaction());
        }
        if (copy.relocated()) {
            events.add("relocated", "copied out of an old log segment").at(address, copy.writtenMs());
        }
    }

    private static String describe(MessageRecord message) {
        return "priority " + message.priority()
                + (message.chunks() == 0 ? "" : ", " + message.chunks() + " chunks")
                + (message.deliveryDelayMs() == 0 ? "" : ", due " + ReplayPoint.textOf(message.deliveryTimeMs()))
                + (message.expirationMs() == 0 ? "" : ", expires " + ReplayPoint.textOf(message.expirationMs()));
    }

    private void visit(RecordBatch batch, int index, int type) {
        if (!SettlementRecord.isSettlement(type)) {
            return;
        }
        SettlementRecord record =
                SettlementRecord.read(type, batch.record(index).position(1));
        Subscription subscription = state.subscription(record.subscription());
        for (LaneEntry entry : search.entries) {
            if (subscription != null
                    && subscription.destination().id() == entry.destination()
                    && record.covers(entry.lane(), entry.sequence())) {
                eventOf(type, record).at(batch, index).of(subscription);
            }
        }
    }

    private TraceEvents.Event eventOf(int type, SettlementRecord record) {
        long argument = record.argument();
        return switch (type) {
            case RecordType.ACKNOWLEDGED ->
                events.add("acknowledged", argument == 0 ? "consumed or purged" : "")
                        .in(argument);
            case RecordType.RELEASED ->
                events.add(
                        "released",
                        "a delivery failed; to be redelivered"
                                + (argument == 0 ? "" : " at " + ReplayPoint.textOf(argument)));
            case RecordType.REPLAY_ADVANCED ->
                events.add(ReplayKind.of(argument).isFork() ? "forked" : "rewound", "");
            default ->
                events.add(
                        switch (MoveReason.of((int) argument)) {
                            case COMMAND -> "moved";
                            case DELIVERIES_USED_UP -> "dead-lettered";
                            case EXPIRED -> "expired";
                            case OVERFLOW -> "dropped";
                        },
                        record.target().isEmpty() ? "discarded" : "to queue " + record.target());
        };
    }

    private void readTransactions() {
        TransactionTrace transactions = new TransactionTrace(state, events);
        List<BatchSpan> spans = new ArrayList<>(transactions.spans());
        if (!events.transactions().isEmpty()) {
            spans.add(search.unindexedFrom(firstPosition()));
        }
        search.scan(spans, transactions, () -> {
            transactions.finish();
            search.entries.forEach(this::addState);
            addGaps(transactions);
            respond();
        });
    }

    private void addState(LaneEntry entry) {
        Destination destination = state.destination(entry.destination());
        Lane lane = destination == null ? null : destination.laneIfPresent(entry.lane());
        long sequence = entry.sequence();
        if (destination == null || lane == null) {
            events.add("unknown", "it was in a destination that has been deleted");
            return;
        }
        for (Subscription each : subscriptionsOf(entry)) {
            LaneProgress progress = each.lane(entry.lane());
            if (progress != null && progress.isPending(sequence)) {
                String status = each.redeliveryDueMs(entry.lane(), sequence) != 0
                        ? "delayed"
                        : progress.isTaken(sequence) ? "in-flight" : "waiting";
                events.add(status, "delivery count " + each.nextDeliveryCount(entry.lane(), sequence))
                        .of(each);
            }
        }
        if (sequence >= lane.retainedFrom()) {
            events.add(
                            lane.isRetained(sequence) ? "retained" : "discarded",
                            destination.settings().stream()
                                    ? "stream partition " + destination.name().queuePartition() + ", offset " + sequence
                                    : "")
                    .on(destination);
        }
    }

    private void addGaps(TransactionTrace transactions) {
        MessageRecord sent = search.copies.get(0).message();
        Destination sentTo = state.destination(sent.destination());
        if (search.copies.stream().anyMatch(this::isScheduled)) {
            events.add("delayed", "due " + ReplayPoint.textOf(sent.deliveryTimeMs()))
                    .on(sentTo);
        } else if (!transactions.isIneffective(sent.transaction())
                && !isOfAnotherLog(search.copies.get(0))
                && search.entries.stream().noneMatch(entry -> entry.destination() == sent.destination())) {
            events.add(
                            "unknown",
                            "it is not in this destination, and the log no longer says how it left or whether it was accepted")
                    .on(sentTo);
        }
        long from = firstPosition();
        for (SegmentInfo segment : work.log.segments()) {
            if (segment.basePosition() > from) {
                events.add(
                        "unknown",
                        "log segments have been deleted since it was sent; events that they held are missing");
                return;
            }
            from = Math.max(from, segment.endPosition());
        }
    }

    private boolean isScheduled(MessageSearch.Copy copy) {
        long address = RelocatedRecord.address(copy.position(), copy.index());
        return state.holders().positionOf(false, RelocatedRecord.SCHEDULED, 0, 0, address) != Lane.NONE;
    }

    private void respond() {
        if (search.truncated) {
            events.add(
                    "unknown",
                    "the search stopped after reading " + (LogScan.MAX_BYTES >> 20) + " MiB; events may be missing");
        }
        response.rows().accept(events.rows());
    }
}

package io.corduroy.client.engine;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.stream.StreamStart;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Opens the consumers that have a start position: offset readers, and durable subscriptions that begin in the past. */
final class StreamConsumers {
    private final ResourceRegistry registry;
    private final ResourceOpener opener;
    private final ConsumerOpener consumers;
    private final EngineOutbox outbox;
    private final TreeMap<Integer, OffsetReader> readers = new TreeMap<>();

    /** The IDs of all readers, as ranges: a session may acknowledge their messages after they were closed. */
    private final LaneRangeSet readerIds = new LaneRangeSet();

    StreamConsumers(ResourceRegistry registry, ResourceOpener opener, ConsumerOpener consumers, EngineOutbox outbox) {
        this.registry = registry;
        this.opener = opener;
        this.consumers = consumers;
        this.outbox = outbox;
        opener.whenWidened(home -> List.copyOf(readers.values()).forEach(reader -> reader.onWidened(home)));
    }

    /** Opens any consumer. */
    void open(ConsumerSpec spec, Completion<Nothing> completion) {
        String text = spec.options().start().orElse(null);
        if (text == null) {
            consumers.open(spec, completion);
            return;
        }
        StreamStart start;
        try {
            start = StreamStart.parse(text);
        } catch (InvalidArgumentException e) {
            completion.onFailed(Failure.invalid(String.valueOf(e.getMessage())));
            return;
        }
        int home = registry.image().partitionOf(spec.destination());
        // Automatic creation would make a plain topic, which could never become the stream.
        opener.submit(
                home,
                PendingRequest.Repetition.REPEATED,
                id -> new ClientFrame.OpenDestination(home, id, spec.destination(), false),
                Completion.of(
                        exists -> openAt(spec, start, completion),
                        failure -> completion.onFailed(
                                failure.code() == ErrorCode.DESTINATION_UNKNOWN
                                        ? Failure.refused(
                                                failure.code(),
                                                spec.destination()
                                                        + " does not exist; create it with \"corduroy stream create\"")
                                        : failure)));
    }

    private void openAt(ConsumerSpec spec, StreamStart start, Completion<Nothing> completion) {
        boolean durable = spec.subscription().kind().isDurable();
        if (durable && !start.isTime()) {
            consumers.open(spec, completion);
            return;
        }
        new StartLookup(opener, spec, start).run(completion.after(positions -> {
            if (durable) {
                consumers.open(resolved(spec, positions), completion);
            } else {
                openReader(spec, positions, completion);
            }
        }));
    }

    Optional<OffsetReader> reader(int consumerId) {
        return readers.isEmpty() ? Optional.empty() : Optional.ofNullable(readers.get(consumerId));
    }

    /** Completes an acknowledgment at once if it is a reader's, and returns whether it is. */
    boolean acknowledges(int consumerId, Completion<Nothing> completion) {
        boolean reader = !readerIds.isEmpty() && readerIds.contains(0, consumerId);
        if (reader) {
            completion.onDone(Nothing.NOTHING);
        }
        return reader;
    }

    /** Releases messages if they are a reader's, and returns whether they are. */
    boolean releases(int consumerId, boolean seen, List<LaneRange> ranges, Completion<Nothing> completion) {
        reader(consumerId).ifPresent(reader -> reader.release(seen, ranges));
        return acknowledges(consumerId, completion);
    }

    void start() {
        List.copyOf(readers.values()).forEach(OffsetReader::pump);
    }

    void close(int consumerId) {
        Optional.ofNullable(readers.remove(consumerId)).ifPresent(OffsetReader::close);
    }

    void onSessionClosed(int sessionId) {
        for (OffsetReader reader : List.copyOf(readers.values())) {
            if (reader.spec.sessionId() == sessionId) {
                close(reader.spec.consumerId());
            }
        }
    }

    private void openReader(ConsumerSpec spec, List<ReadPosition> positions, Completion<Nothing> completion) {
        if (!registry.isOpen(spec.sessionId())) {
            completion.onFailed(Failure.sessionClosed());
            return;
        }
        OffsetReader reader = new OffsetReader(spec, positions, registry, opener, outbox);
        readers.put(spec.consumerId(), reader);
        readerIds.add(0, spec.consumerId());
        completion.onDone(Nothing.NOTHING);
        reader.onWidened(opener.destination(spec.destination(), true));
        reader.pump();
    }

    private static ConsumerSpec resolved(ConsumerSpec spec, List<ReadPosition> positions) {
        List<Long> offsets = positions.stream().map(each -> each.nextOffset).toList();
        return new ConsumerSpec(
                spec.consumerId(),
                spec.sessionId(),
                spec.destination(),
                spec.subscription(),
                spec.selector(),
                spec.mode(),
                spec.prefetch(),
                spec.prefetchBytes(),
                spec.options().withStartOffsets(offsets).map());
    }
}

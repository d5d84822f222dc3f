package io.corduroy.client.engine;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.stream.StreamStart;
import io.corduroy.protocol.stream.Streams;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Finds the offset at which a consumer starts in each partition of a stream. */
final class StartLookup {
    private final ResourceOpener opener;
    private final ConsumerSpec spec;
    private final StreamStart start;
    private final TreeMap<Integer, ReadPosition> found = new TreeMap<>();

    StartLookup(ResourceOpener opener, ConsumerSpec spec, StreamStart start) {
        this.opener = opener;
        this.spec = spec;
        this.start = start;
    }

    void run(Completion<List<ReadPosition>> completion) {
        opener.openDestination(spec.destination(), true, completion.after(home -> askAll(completion)));
    }

    private void askAll(Completion<List<ReadPosition>> completion) {
        DestinationState home = opener.destination(spec.destination(), true);
        int count = opener.layoutOf(home).size();
        String only = spec.options().streamPartition().orElse(null);
        int[] queuePartitions = IntStream.range(0, count)
                .filter(queuePartition -> only == null || only.equals(String.valueOf(queuePartition)))
                .toArray();
        if (queuePartitions.length == 0) {
            completion.onFailed(Failure.invalid(
                    spec.destination() + " has no partition \"" + only + "\"; it has 0 to " + (count - 1)));
            return;
        }
        Countdown all = new Countdown(
                queuePartitions.length, completion.after(done -> completion.onDone(List.copyOf(found.values()))));
        Completion<Nothing> named =
                Completion.of(all::onDone, failure -> all.onFailed(failure.naming(spec.destination())));
        for (int queuePartition : queuePartitions) {
            DestinationState destination = opener.queuePartition(home, queuePartition);
            opener.whenOpen(
                    destination,
                    all.after(partition -> ask(new ReadPosition(queuePartition, partition, destination.id, 0), named)));
        }
    }

    private void ask(ReadPosition position, Completion<Nothing> completion) {
        found.put(position.queuePartition, position);
        opener.submit(PendingRequest.expecting(
                ServerFrame.OffsetFound.class,
                position.partition,
                PendingRequest.Repetition.REPEATED,
                id -> new ClientFrame.FindOffset(
                        position.partition,
                        id,
                        position.destinationId,
                        start.isOffset() ? Streams.LATEST : start.value(),
                        false),
                offsets -> onFound(position, offsets, completion),
                completion::onFailed));
    }

    private void onFound(ReadPosition position, ServerFrame.OffsetFound offsets, Completion<Nothing> completion) {
        long offset = start.isOffset() ? start.value() : offsets.offset();
        position.nextOffset = offset == Streams.NOT_FOUND ? offsets.endOffset() : offset;
        if (position.nextOffset < offsets.startOffset() || position.nextOffset > offsets.endOffset()) {
            completion.onFailed(Failure.invalid(StreamStart.outOfRange(
                    spec.destination().name(),
                    position.queuePartition,
                    offset,
                    offsets.startOffset(),
                    offsets.endOffset())));
        } else if (spec.selector().isEmpty()) {
            completion.onDone(Nothing.NOTHING);
        } else { // an empty read makes the broker check the selector
            opener.submit(
                    position.partition,
                    PendingRequest.Repetition.REPEATED,
                    id -> position.read(id, spec, position.nextOffset, 0, 0),
                    completion);
        }
    }
}

package io.corduroy.simulation.kafka;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.stream.StreamCursor;
import io.corduroy.simulation.node.InPlaceReads;
import io.corduroy.simulation.records.Fetch;
import io.corduroy.simulation.records.PartitionModel;
import io.corduroy.simulation.world.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads stream partitions for one client, and reports every response to the model. */
final class Fetcher {

    private static final List<Integer> MAX_BYTES = List.of(300, 4 << 10, 64 << 10, 64 << 10);

    /** A response comes from the files only if whole batches fill half of it, and compaction leaves few of those in a row. */
    private static final List<Integer> BATCH_BYTES = List.of(64, 128, 256, 4 << 10, 8 << 10);

    private static final int SEEKS = 32;

    private final KafkaStage stage;
    private final KafkaClient client;

    Fetcher(KafkaStage stage, KafkaClient client) {
        this.stage = stage;
        this.client = client;
    }

    /** Repeats the read until it has a response. Below the start offset, it skips to there. */
    void fetch(Topic.Partition partition, boolean committed, long offset, int waitMs, Consumer<Fetch> next) {
        boolean isFarBehind = partition.model().known().end() - offset > Sizes.PREFETCH;
        fetch(partition, committed, offset, waitMs, isFarBehind ? 64 << 10 : client.chance.pick(MAX_BYTES), next);
    }

    private void fetch(
            Topic.Partition partition, boolean committed, long offset, int waitMs, int maxBytes, Consumer<Fetch> next) {
        PartitionModel.Known before = partition.model().known();
        Runnable again = () -> fetch(partition, committed, offset, waitMs, maxBytes, next);
        client.request(
                partition.log(),
                id -> new ClientFrame.Read(
                        partition.log(),
                        id,
                        partition.destinationId(),
                        InPlaceReads.READER,
                        offset,
                        maxBytes,
                        waitMs,
                        "",
                        false,
                        !committed,
                        false,
                        Optional.empty()),
                response -> stage.expect(client, response, ServerFrame.Fetched.class, again, fetched -> {
                    Fetch fetch = decode(fetched, response.epoch(), committed, offset);
                    partition.model().onFetched(client.name, before, fetch);
                    if (fetch.end() < offset) {
                        client.retry(again); // a deposed leader
                    } else {
                        next.accept(fetch);
                    }
                }));
    }

    private Fetch decode(ServerFrame.Fetched fetched, long epoch, boolean committed, long offset) {
        List<Fetch.Entry> entries = new ArrayList<>();
        StreamCursor cursor = new StreamCursor(fetched.messages(), fetched.offset());
        while (cursor.next()) {
            Records.identify(stage, cursor.message())
                    .ifPresent(write -> entries.add(new Fetch.Entry(cursor.offset(), write)));
        }
        long next = fetched.isOutOfRange() ? Math.max(offset, fetched.startOffset()) : offset + fetched.count();
        return new Fetch(epoch, committed, offset, next, fetched.startOffset(), fetched.endOffset(), entries);
    }

    /** Seeks to some records that a scan has returned, and reads from each in all of the listener's ways. */
    void readInEveryWay(Topic.Partition partition, PartitionModel.Scan scan, Runnable next) {
        List<Long> offsets = scan.fetches().stream()
                .flatMap(fetch -> fetch.entries().stream())
                .map(Fetch.Entry::offset)
                .toList();
        int seeks = partition.topic().cleanup.compacts() ? SEEKS : SEEKS / 16;
        readInEveryWay(partition, offsets, 0, InPlaceReads.WAYS * Math.min(seeks, offsets.size()), next);
    }

    private void readInEveryWay(Topic.Partition partition, List<Long> offsets, long last, int left, Runnable next) {
        if (left == 0) {
            next.run();
            return;
        }
        long offset = left % InPlaceReads.WAYS == 0 ? client.chance.pick(offsets) : last;
        fetch(
                partition,
                true,
                offset,
                0,
                client.chance.pick(BATCH_BYTES),
                fetch -> readInEveryWay(partition, offsets, offset, left - 1, next));
    }

    /** Reads a partition from offset 0 until a response reaches the end. */
    void scan(Topic.Partition partition, boolean committed, Consumer<PartitionModel.Scan> next) {
        scan(partition, committed, 0, new PartitionModel.Scan(stage.nowUs(), new ArrayList<>()), next);
    }

    private void scan(
            Topic.Partition partition,
            boolean committed,
            long offset,
            PartitionModel.Scan scan,
            Consumer<PartitionModel.Scan> next) {
        fetch(partition, committed, offset, 0, fetch -> {
            scan.fetches().add(fetch);
            if (fetch.next() >= fetch.end()) {
                if (committed) {
                    partition.model().onScanned(scan);
                }
                next.accept(scan);
            } else if (fetch.next() == offset) {
                stage.violated("stuck reader: " + partition.model() + "@" + offset + " returns nothing, and ends at "
                        + fetch.end());
            } else {
                scan(partition, committed, fetch.next(), scan, next);
            }
        });
    }
}

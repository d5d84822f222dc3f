package io.corduroy.simulation.kafka;

import io.corduroy.simulation.records.PartitionModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Scans partitions while faults happen. Afterwards it repeats a scan of all until nothing is unfinished, and judges. */
final class Audit {

    private static final long LONGEST_PAUSE_US = 1_000_000;
    private static final long ROUND_US = 1_000_000;
    /** Far below the wait of a follower's read, and above any stall of a link or a node. */
    private static final long WAKING_US = 30_000_000;

    /** What the audit waits for beside the partitions. */
    interface Clients {
        /** A client that may still write, or lacks something that these scans show. */
        Optional<String> unfinished(List<PartitionModel.Scan> scans);

        /** A follower that has not reached the end. */
        Optional<String> behind();

        void stop();
    }

    private final KafkaStage stage;
    private final List<Topic.Partition> partitions;
    private final Clients clients;
    private final BooleanSupplier isWriting;
    private final KafkaClient client;
    private final Fetcher fetcher;
    private String status = "still writing";
    private long completeSinceUs = Long.MAX_VALUE;
    private long roundUs = ROUND_US / 2;
    private boolean finished;

    Audit(KafkaStage stage, List<Topic.Partition> partitions, BooleanSupplier isWriting, Clients clients) {
        this.stage = stage;
        this.partitions = partitions;
        this.isWriting = isWriting;
        this.clients = clients;
        client = new KafkaClient(stage, "scanner");
        fetcher = new Fetcher(stage, client);
    }

    void next() {
        client.after(client.chance.between(0L, LONGEST_PAUSE_US), () -> {
            if (!isWriting.getAsBoolean()) {
                scanAll(new ArrayList<>());
            } else if (stage.isCalm()) {
                next();
            } else {
                fetcher.scan(client.chance.pick(partitions), !client.chance.oneIn(4), scan -> next());
            }
        });
    }

    /** The uncommitted read of the end shows open transactions whose writes no producer has seen confirmed. */
    private void scanAll(List<PartitionModel.Scan> scans) {
        if (scans.size() == partitions.size()) {
            judge(scans);
            return;
        }
        Topic.Partition partition = partitions.get(scans.size());
        fetcher.fetch(
                partition,
                false,
                partition.model().known().end(),
                0,
                end -> fetcher.scan(partition, true, scan -> {
                    scans.add(scan);
                    scanAll(scans);
                }));
    }

    private void judge(List<PartitionModel.Scan> scans) {
        Optional<String> unfinished = IntStream.range(0, scans.size())
                .mapToObj(i -> partitions.get(i).model().unfinished(scans.get(i)))
                .flatMap(Optional::stream)
                .findFirst()
                .or(() -> clients.unfinished(scans));
        completeSinceUs = unfinished.isPresent() ? Long.MAX_VALUE : Math.min(completeSinceUs, stage.nowUs());
        Optional<String> awaited = unfinished.or(clients::behind);
        if (awaited.isEmpty()) {
            status = "reading again";
            readAgain(scans, 0);
        } else if (stage.nowUs() - completeSinceUs > WAKING_US) {
            stage.violated("waiting read not woken: " + awaited.get());
        } else {
            status = awaited.get();
            roundUs = Math.min(2 * roundUs, 2 * ROUND_US);
            client.after(roundUs, () -> scanAll(new ArrayList<>()));
        }
    }

    /** The last scan has shown the model which records are gone. A way of reading that returns one would only delay the audit. */
    private void readAgain(List<PartitionModel.Scan> scans, int index) {
        if (index < partitions.size()) {
            fetcher.readInEveryWay(partitions.get(index), scans.get(index), () -> readAgain(scans, index + 1));
            return;
        }
        stage.model.judgeFinally(partitions.stream().map(Topic.Partition::model).toList());
        stage.count("runs judged");
        finished = true;
        clients.stop();
        client.kill();
    }

    boolean isFinished() {
        return finished;
    }

    @Override
    public String toString() {
        return status;
    }
}

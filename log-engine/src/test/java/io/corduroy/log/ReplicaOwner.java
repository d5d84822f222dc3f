package io.corduroy.log;

import io.corduroy.log.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Leads a log with replicas: what is applied stays, what is not may be taken back, and some records are needed for long. */
final class ReplicaOwner {
    private final PartitionLog log;
    private final Random random;
    /** Every batch from the beginning on, by position. */
    private final TreeMap<Long, RecordBatch> batches = new TreeMap<>();
    /** Batches with a live record. */
    private final TreeMap<Long, String> live = new TreeMap<>();

    private List<String> lastState = List.of();
    private int deletedSegments;

    /**
     * What a log holds.
     *
     * @param state entries of its newest checkpoint, each of them a live batch
     * @param batches those behind the checkpoint
     */
    record Content(List<String> state, List<String> batches) {}

    ReplicaOwner(SimulatedDisk disk, LogConfig config, Random random) throws IOException {
        this.random = random;
        OpenedLog opened = PartitionLog.open(disk.storage(), config);
        opened.inspect(batch -> {});
        log = opened.log();
        log.beginEpoch(1);
    }

    PartitionLog log() {
        return log;
    }

    int deletedSegments() {
        return deletedSegments;
    }

    /** What a copy has to hold that is taken now. */
    Content committed() {
        return new Content(lastState, texts(batches.subMap(log.checkpointPosition(), log.appliedPosition())));
    }

    /** Opens a log, sees what is in it, and reads what its state says is live. */
    static Content open(SimulatedDisk disk, LogConfig config) throws IOException {
        List<String> state = new ArrayList<>();
        TreeMap<Long, RecordBatch> found = new TreeMap<>();
        OpenedLog opened = PartitionLog.open(disk.storage(), config);
        opened.restore(entry -> state.add(Driver.text(entry)));
        opened.inspect(batch -> found.put(batch.position(), batch));
        for (String each : state) {
            long position = Long.parseLong(each.substring(0, each.indexOf('/')));
            if (!text(Driver.read(opened.log(), position)).equals(each)) {
                throw new IllegalStateException("another batch is where this was: " + each);
            }
        }
        return new Content(state, texts(found));
    }

    private static List<String> texts(Map<Long, RecordBatch> of) {
        return of.values().stream().map(ReplicaOwner::text).toList();
    }

    private static String text(RecordBatch batch) {
        return batch.position() + "/" + batch.epoch() + "/" + batch.bytes().hashCode();
    }

    void step() throws IOException {
        switch (random.nextInt(12)) {
            case 0, 1, 2, 3 -> append();
            case 4, 5 -> flush();
            case 6, 7 -> apply();
            case 8 -> truncate();
            case 9 -> maintain();
            case 10 -> forget();
            default -> {
                if (random.nextInt(3) == 0) {
                    checkpoint();
                }
            }
        }
    }

    private void append() {
        if (log.admission() == Admission.OPEN) {
            byte[] body = new byte[random.nextInt(10) == 0 ? 2500 : random.nextInt(300)];
            random.nextBytes(body);
            log.append(1_000, ByteBuffer.wrap(body), random.nextBoolean() ? Durability.FSYNCED : Durability.WRITTEN);
        }
    }

    private void learn() {
        log.sealForRead();
        long position = batches.isEmpty() ? 0 : batches.lastEntry().getValue().endPosition();
        while (position < log.sealedPosition()) {
            RecordBatch batch = log.reader().cached(position);
            if (batch == null) {
                throw new IllegalStateException("what is not applied has to be in memory");
            }
            batches.put(position, batch);
            position = batch.endPosition();
        }
    }

    private void flush() throws IOException {
        learn();
        FlushTask task = log.takeFlush();
        if (task != null) {
            log.onFlushed(task.run());
        }
    }

    private void apply() {
        learn();
        for (RecordBatch batch :
                List.copyOf(batches.tailMap(log.appliedPosition()).values())) {
            if (batch.endPosition() <= log.writtenPosition() && random.nextInt(4) > 0) {
                log.onApplied(batch);
                if (random.nextInt(8) == 0) {
                    log.live().add(batch.position());
                    live.put(batch.position(), text(batch));
                }
            } else {
                return;
            }
        }
    }

    private void forget() {
        if (!live.isEmpty() && (live.size() > 5 || random.nextBoolean())) {
            log.live().remove(live.pollFirstEntry().getKey());
        }
    }

    private void truncate() {
        learn();
        List<Long> open = List.copyOf(batches.tailMap(log.appliedPosition()).keySet());
        if (!open.isEmpty() && random.nextBoolean()) {
            long position = open.get(random.nextInt(open.size()));
            Map.Entry<Long, RecordBatch> before = batches.lowerEntry(position);
            long epoch = log.epoch();
            log.truncate(position, before == null ? 0 : before.getValue().epoch());
            batches.tailMap(position).clear();
            log.beginEpoch(epoch + 1);
        }
    }

    private void checkpoint() {
        List<String> state = List.copyOf(live.values());
        CheckpointTask task = log.checkpoint(sink -> {
            for (String each : state) {
                sink.write(Driver.bytes(each));
            }
        });
        if (task != null) {
            log.onCheckpointed(task.run());
            lastState = state;
        }
    }

    private void maintain() {
        for (MaintenanceTask task = log.takeMaintenance(0); task != null; task = log.takeMaintenance(0)) {
            MaintenanceTask.Result result = task.run();
            deletedSegments += result.deletedSegments().size();
            log.onMaintained(result);
        }
    }
}

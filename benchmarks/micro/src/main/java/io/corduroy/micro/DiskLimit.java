package io.corduroy.micro;

import io.corduroy.log.Durability;
import io.corduroy.log.FlushTask;
import io.corduroy.log.LogConfig;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.storage.FileStorage;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the log's fsync rate with a bare loop that makes the same writes and fsyncs on a preallocated file. The two
 * alternate, and ratios are taken within a round.
 *
 * <p>Each appender waits for the fsync of its record. With several, one thread appends for those already confirmed
 * while another fsyncs, like a partition and its flush thread.
 *
 * <p>Argument: a directory on the disk to measure (default: {@code target/disk-limit}).
 */
public final class DiskLimit {

    private static final int ROUNDS = 7;
    private static final int HEAD_BYTES = 12;
    private static final int PAYLOAD_BYTES = 1_024;
    private static final int ZEROS_BYTES = 64 << 10; // as in the log: the size affects later fsyncs
    private static final long FILE_BYTES = 64L << 20;

    private final Path directory;
    private final int rounds;

    DiskLimit(Path directory, int rounds) {
        this.directory = directory;
        this.rounds = rounds;
    }

    /**
     * The result of one side.
     *
     * @param lengths bytes of each write, which is followed by an fsync
     * @param records the total number of records
     */
    private record Run(int[] lengths, long records, long tookNs) {

        double fsyncsPerSecond() {
            return lengths.length / (tookNs / 1e9);
        }

        double payloadMbPerSecond() {
            return records * PAYLOAD_BYTES / (tookNs / 1e3);
        }
    }

    /** Measures with one appender that waits, and with 32. */
    public static void main(String[] args) throws IOException {
        DiskLimit limit = new DiskLimit(Path.of(args.length > 0 ? args[0] : "target/disk-limit"), ROUNDS);
        System.out.println(limit.compare(1, 2_000));
        System.out.println(limit.compare(32, 1_000));
    }

    /** Runs the comparison and returns a summary line. */
    String compare(int appenders, int fsyncs) throws IOException {
        bare(log(appenders, fsyncs / 4).lengths()); // warms both up
        List<Run> ours = new ArrayList<>();
        List<Run> bare = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            Run run = log(appenders, fsyncs);
            ours.add(run);
            bare.add(bare(run.lengths()));
        }
        double[] ratios = IntStream.range(0, rounds)
                .mapToDouble(i -> ours.get(i).fsyncsPerSecond() / bare.get(i).fsyncsPerSecond())
                .sorted()
                .toArray();
        return String.format(
                Locale.ROOT,
                "%2d appenders of %,d bytes: log %,.0f fsyncs/s, %.1f MB/s of payload; bare %,.0f fsyncs/s;"
                        + " ratio %.2f (%.2f-%.2f in %d rounds)",
                appenders,
                PAYLOAD_BYTES,
                median(ours, Run::fsyncsPerSecond),
                median(ours, Run::payloadMbPerSecond),
                median(bare, Run::fsyncsPerSecond),
                ratios[rounds / 2],
                ratios[0],
                ratios[rounds - 1],
                rounds);
    }

    private static double median(List<Run> runs, ToDoubleFunction<Run> metric) {
        return runs.stream().mapToDouble(metric).sorted().toArray()[runs.size() / 2];
    }

    private Run log(int appenders, int fsyncs) throws IOException {
        Path place = Files.createDirectories(directory).resolve("log");
        try (Storage storage = FileStorage.open(Files.createDirectories(place))) {
            OpenedLog opened = PartitionLog.open(storage, LogConfig.durable());
            opened.replay(batch -> {});
            PartitionLog log = opened.log();
            log.beginEpoch(1);
            append(log); // places the first segment
            prepare(log);
            return appenders == 1 ? inTurns(log, fsyncs) : new Appenders(log, appenders).run(fsyncs);
        } finally {
            delete(place);
        }
    }

    /** One appender needs no second thread. */
    private static Run inTurns(PartitionLog log, int fsyncs) throws IOException {
        int[] lengths = new int[fsyncs];
        long fromNs = System.nanoTime();
        for (int i = 0; i < fsyncs; i++) {
            lengths[i] = append(log);
        }
        return new Run(lengths, fsyncs, System.nanoTime() - fromNs);
    }

    private static int append(PartitionLog log) throws IOException {
        appendRecord(log);
        FlushTask task = log.takeFsyncFlush();
        if (task == null) {
            throw new IllegalStateException("the log has nothing to flush after an append");
        }
        log.onFlushed(task.run());
        log.onApplied(log.sealedPosition());
        return task.lengthBytes();
    }

    private static void appendRecord(PartitionLog log) {
        log.append(
                Samples.NOW_MS,
                ByteBuffer.allocate(HEAD_BYTES),
                ByteBuffer.allocate(PAYLOAD_BYTES),
                Durability.FSYNCED);
    }

    /** Several appenders on a log that two threads share. The lock stands in for the partition's event loop. */
    private static final class Appenders {
        private final PartitionLog log;
        private int responded;
        private boolean over;

        Appenders(PartitionLog log, int appenders) {
            this.log = log;
            this.responded = appenders;
        }

        Run run(int fsyncs) throws IOException {
            Thread appending = new Thread(this::appendForConfirmed, "appenders");
            appending.start();
            try {
                int[] lengths = new int[fsyncs];
                long records = 0;
                long fromNs = System.nanoTime();
                for (int i = 0; i < fsyncs; i++) {
                    FlushTask task = next();
                    FlushTask.Result result = task.run();
                    lengths[i] = task.lengthBytes();
                    records += task.recordCount();
                    onFlushed(task, result);
                }
                return new Run(lengths, records, System.nanoTime() - fromNs);
            } finally {
                end(appending);
            }
        }

        private synchronized FlushTask next() throws IOException {
            try {
                FlushTask task = log.takeFsyncFlush();
                while (task == null) {
                    wait();
                    task = log.takeFsyncFlush();
                }
                return task;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        }

        private synchronized void onFlushed(FlushTask task, FlushTask.Result result) {
            log.onFlushed(result);
            log.onApplied(log.sealedPosition());
            responded += task.recordCount();
            notifyAll();
        }

        /** Appends one record at a time, so that a waiting flush takes those that are ready. */
        private void appendForConfirmed() {
            try {
                while (appendOne()) {
                    Thread.onSpinWait();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private synchronized boolean appendOne() throws InterruptedException {
            while (responded == 0 && !over) {
                wait();
            }
            if (!over) {
                appendRecord(log);
                responded--;
                notifyAll();
            }
            return !over;
        }

        private void end(Thread appending) throws IOException {
            synchronized (this) {
                over = true;
                notifyAll();
            }
            try {
                appending.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        }
    }

    private static void prepare(PartitionLog log) {
        for (MaintenanceTask task = log.takeMaintenance(Samples.NOW_MS);
                task != null;
                task = log.takeMaintenance(Samples.NOW_MS)) {
            log.onMaintained(task.run());
        }
    }

    private Run bare(int[] lengths) throws IOException {
        Path file = directory.resolve("bare");
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            ByteBuffer zeros = ByteBuffer.allocateDirect(ZEROS_BYTES);
            for (long at = 0; at < FILE_BYTES; at += ZEROS_BYTES) {
                channel.write(zeros.clear(), at);
            }
            channel.force(false);
            ByteBuffer bytes =
                    ByteBuffer.allocateDirect(Arrays.stream(lengths).max().orElseThrow());
            long position = 0;
            long fromNs = System.nanoTime();
            for (int length : lengths) {
                channel.write(bytes.clear().limit(length), position);
                channel.force(false);
                position += length;
            }
            return new Run(lengths, 0, System.nanoTime() - fromNs);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private static void delete(Path place) throws IOException {
        List<Path> paths;
        try (Stream<Path> all = Files.walk(place)) {
            paths = all.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path each : paths) {
            Files.delete(each);
        }
    }
}

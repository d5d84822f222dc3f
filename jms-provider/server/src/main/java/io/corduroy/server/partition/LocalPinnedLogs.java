package io.corduroy.server.partition;

import io.corduroy.broker.storage.MirrorRetention;
import io.corduroy.log.CopiedFile;
import io.corduroy.log.LogCopy;
import io.corduroy.log.PartitionLog;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.mirror.Cut;
import io.corduroy.protocol.mirror.MirrorRequest;
import io.corduroy.transport.loop.Loop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The logs that this node leads, as local and remote backups and mirrors see them. Any thread. */
final class LocalPinnedLogs implements LogHolder {

    /** A cut without reads for this long is considered abandoned. */
    private static final long FORGOTTEN_NS = TimeUnit.SECONDS.toNanos(120);

    private static final int WATCH_MS = 1_000;

    /** A log allows four copies at a time, and replicas and backups need them too. */
    private static final int MAX_COPYING_MIRRORS = 2;

    private static final long NO_MIRROR = 0;

    private final IntFunction<@Nullable PartitionRunner> partitions;
    private final Supplier<PartitionCounts> counts;
    private final Map<Long, Held> cuts = new ConcurrentHashMap<>();

    /** This node's part of one cut. */
    private static final class Held {
        final List<PartitionRunner> partitions;
        final Loop loop;
        final long mirror;
        final Map<Integer, LogCopy> copies = new ConcurrentHashMap<>();
        volatile long askedNs;

        Held(List<PartitionRunner> partitions, long mirror) {
            this.partitions = partitions;
            this.mirror = mirror;
            loop = partitions.get(0).loop();
            askedNs = loop.nowNs();
        }

        LogCopy pin(int partition, PartitionLog log) throws IOException {
            LogCopy copy = log.copy();
            if (copy == null) {
                throw new IOException("partition " + partition + " has too many copies of its log in progress");
            }
            copies.put(partition, copy);
            return copy;
        }
    }

    private interface Step<A, T> {
        T on(A argument) throws IOException;
    }

    private interface Holding<T> {
        T on(PartitionRunner partition, Held held) throws IOException;
    }

    /** @param partitions by number; null if one is not running */
    LocalPinnedLogs(IntFunction<@Nullable PartitionRunner> partitions, Supplier<PartitionCounts> counts) {
        this.partitions = partitions;
        this.counts = counts;
    }

    // Cuts

    @Override
    public CompletableFuture<Map<Integer, Long>> hold(long backup, List<Integer> numbers) {
        return hold(backup, numbers, NO_MIRROR, (partition, held) -> {
                    partition.backupHold.begin(backup);
                    return held.pin(partition.number(), partition.mirrored.log())
                            .endPosition();
                })
                .thenApply(positions -> {
                    Map<Integer, Long> ends = new TreeMap<>();
                    for (int i = 0; i < numbers.size(); i++) {
                        ends.put(numbers.get(i), positions.get(i));
                    }
                    return ends;
                });
    }

    @Override
    public CompletableFuture<Cut> holdForMirror(long cut, List<Integer> numbers, MirrorRequest.TakeCut request) {
        cuts.forEach((earlier, held) -> {
            if (held.mirror == request.mirror() && earlier != cut) {
                release(earlier); // the mirror has given it up, or has restarted
            }
        });
        return hold(cut, numbers, request.mirror(), (partition, held) -> {
                    MirroredPartition mirrored = partition.mirrored;
                    mirrored.requireLeader();
                    mirrored.enforceFence(); // a cut that shows the fence is after the last response to a client
                    partition.backupHold.begin(cut);
                    long position = request.positionOf(partition.number());
                    boolean continues = MirrorRetention.canContinue(mirrored.log(), position);
                    if (!continues && copyingMirrors(partition.number()) >= MAX_COPYING_MIRRORS) {
                        throw new IOException("other mirrors are copying partition " + partition.number());
                    }
                    return mirrored.end(
                            request.mirror(),
                            position,
                            continues ? null : held.pin(partition.number(), mirrored.log()));
                })
                .thenApply(logs -> {
                    PartitionCounts known = counts.get();
                    return new Cut(cut, known.hashModulus(), known.active(), known.created(), logs);
                });
    }

    private long copyingMirrors(int partition) {
        return cuts.values().stream()
                .filter(held -> held.mirror != NO_MIRROR && held.copies.containsKey(partition))
                .count();
    }

    private <T> CompletableFuture<List<T>> hold(long cut, List<Integer> numbers, long mirror, Holding<T> holding) {
        List<PartitionRunner> runners = new ArrayList<>();
        for (int number : numbers) {
            PartitionRunner partition = partitions.apply(number);
            if (partition == null) {
                return offline(number);
            }
            runners.add(partition);
        }
        if (runners.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        Held held = new Held(runners, mirror);
        if (cuts.putIfAbsent(cut, held) != null) {
            // A second hold would confirm the ends of the first, although output was sent in between.
            return CompletableFuture.failedFuture(
                    new IOException("the request for a recovery point has arrived twice"));
        }
        watch(cut, held);
        return MirrorGateway.all(runners.stream()
                .map(partition -> onLoop(partition, same -> holding.on(same, held)))
                .toList());
    }

    /** Unpins an abandoned cut, and a mirror's on a full disk. */
    private void watch(long cut, Held held) {
        LoopTasks.schedule(held.loop, WATCH_MS, () -> {
            if (held.loop.nowNs() - held.askedNs > FORGOTTEN_NS
                    || (held.mirror != NO_MIRROR && held.partitions.get(0).isDiskFull())) {
                release(cut);
            } else if (cuts.containsKey(cut)) {
                watch(cut, held);
            }
        });
    }

    @Override
    public CompletableFuture<Boolean> goOn(long backup) {
        Held held = cuts.get(backup);
        return held == null
                ? CompletableFuture.completedFuture(false)
                : MirrorGateway.all(held.partitions.stream()
                                .map(partition -> onLoop(partition, same -> same.backupHold.end(backup)))
                                .toList())
                        .thenApply(lasted -> !lasted.contains(false));
    }

    @Override
    public void release(long backup) {
        Held held = cuts.remove(backup);
        if (held != null) {
            // Queued behind any pending hold task.
            held.partitions.forEach(partition -> LoopTasks.queue(partition.loop(), () -> {
                partition.backupHold.end(backup);
                LogCopy copy = held.copies.remove(partition.number());
                if (copy != null) {
                    partition.unpin(copy);
                }
            }));
        }
    }

    // Pinned files

    @Override
    public CompletableFuture<List<CopiedFile>> files(long backup, int partition) {
        return read(backup, partition, LogCopy::files);
    }

    @Override
    public CompletableFuture<ByteBuffer> read(long backup, int partition, int file, long offset, int lengthBytes) {
        return read(backup, partition, copy -> copy.read(file, offset, Math.min(lengthBytes, PART_BYTES)));
    }

    private <T> CompletableFuture<T> read(long cut, int number, Step<LogCopy, T> reading) {
        Held held = cuts.get(cut);
        LogCopy copy = held == null ? null : held.copies.get(number);
        PartitionRunner partition = partitions.apply(number);
        if (held == null || copy == null || partition == null) {
            return CompletableFuture.failedFuture(
                    new IOException(
                            "the log of partition " + number
                                    + " is no longer pinned for the copy: its leader changed, its disk was full, or the pin timed out"));
        }
        held.askedNs = held.loop.nowNs();
        CompletableFuture<T> read = new CompletableFuture<>();
        partition.readers().submit(() -> complete(read, reading, copy));
        return read;
    }

    // Requests to one partition

    @Override
    public CompletableFuture<ByteBuffer> fetch(int partition, long position, int lengthBytes) {
        return ask(partition, mirrored -> mirrored.fetch(position, Math.min(lengthBytes, PART_BYTES)));
    }

    @Override
    public CompletableFuture<Long> changeFence(int partition, long expected, long next) {
        return ask(partition, mirrored -> mirrored.changeFence(expected, next));
    }

    private <T> CompletableFuture<T> ask(int number, Step<MirroredPartition, CompletableFuture<T>> step) {
        PartitionRunner partition = partitions.apply(number);
        if (partition == null) {
            return offline(number);
        }
        CompletableFuture<T> done = new CompletableFuture<>();
        LoopTasks.queue(partition.loop(), () -> {
            try {
                CompletableFuture<Boolean> unused = step.on(partition.mirrored)
                        .handle((result, failure) ->
                                failure == null ? done.complete(result) : done.completeExceptionally(failure));
            } catch (IOException | RuntimeException e) {
                done.completeExceptionally(e);
            }
        });
        return done;
    }

    private static <T> CompletableFuture<T> onLoop(PartitionRunner partition, Step<PartitionRunner, T> step) {
        CompletableFuture<T> done = new CompletableFuture<>();
        LoopTasks.queue(partition.loop(), () -> complete(done, step, partition));
        return done;
    }

    private static <A, T> void complete(CompletableFuture<T> result, Step<A, T> step, A argument) {
        try {
            result.complete(step.on(argument));
        } catch (IOException | RuntimeException e) {
            result.completeExceptionally(e);
        }
    }

    private static <T> CompletableFuture<T> offline(int partition) {
        return CompletableFuture.failedFuture(new IOException("partition " + partition + " is offline"));
    }
}

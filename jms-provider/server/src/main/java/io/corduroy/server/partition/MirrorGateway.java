package io.corduroy.server.partition;

import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.field.FieldOutput;
import io.corduroy.protocol.mirror.Cut;
import io.corduroy.protocol.mirror.Fence;
import io.corduroy.protocol.mirror.LogEnd;
import io.corduroy.protocol.mirror.MirrorRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Carries out a mirror's requests, on whichever nodes lead the partitions. It keeps no state, so a mirror can continue
 * through any node. Nothing blocks, and every future completes. Any thread.
 *
 * @param ids random numbers
 */
public record MirrorGateway(PartitionRouter router, LongSupplier ids) {

    /** A step of a switch that the fence does not allow, and never will. */
    public static final class FenceConflict extends RuntimeException {
        private static final long serialVersionUID = 1;

        FenceConflict(String message) {
            super(message);
        }
    }

    /** The node's fence. */
    public NodeFence fence() {
        return router.fence();
    }

    /** Completes with the response. The caller has checked the mirror's rights. */
    public CompletableFuture<ByteBuffer> execute(MirrorRequest request) {
        if (request instanceof MirrorRequest.Fetch fetch) {
            return router.leaderOf(fetch.partition()).fetch(fetch.partition(), fetch.position(), fetch.lengthBytes());
        } else if (request instanceof MirrorRequest.TakeCut take) {
            return takeCut(take).thenApply(Cut::encode);
        } else if (request instanceof MirrorRequest.ReadFile read) {
            return router.leaderOf(read.partition())
                    .read(read.cut(), read.partition(), read.file(), read.offset(), read.lengthBytes());
        } else if (request instanceof MirrorRequest.ListFiles list) {
            return router.leaderOf(list.partition())
                    .files(list.cut(), list.partition())
                    .thenApply(files -> new FieldOutput()
                            .list(files, (out, file) -> out.string(file.name()).longNumber(file.lengthBytes()))
                            .finish());
        }
        return change(request).thenApply(done -> ByteBuffer.allocate(0));
    }

    private CompletableFuture<?> change(MirrorRequest request) {
        if (request instanceof MirrorRequest.Release release) {
            router.leaders().keySet().forEach(leader -> leader.release(release.cut()));
            return CompletableFuture.completedFuture(release);
        } else if (request instanceof MirrorRequest.BeginSwitch begin) {
            return changeFirst(Fence.UNDECIDED, begin.attempt())
                    .thenCompose(first -> onOthers(other -> changeFence(other, Fence.UNDECIDED, begin.attempt())));
        } else if (request instanceof MirrorRequest.DecideSwitch decide) {
            return changeFirst(decide.attempt(), Fence.decided(decide.attempt()));
        }
        return unfence(((MirrorRequest.Unfence) request).force());
    }

    // Cuts

    /** Like a backup's {@link ConsistentCut}, but it pins only what the mirror lacks, and the mirror does the retrying. */
    private CompletableFuture<Cut> takeCut(MirrorRequest.TakeCut request) {
        long id = ids.getAsLong();
        Map<LogHolder, List<Integer>> leaders = router.leaders();
        List<CompletableFuture<Cut>> parts = new ArrayList<>();
        leaders.forEach((leader, partitions) -> parts.add(leader.holdForMirror(id, partitions, request)));
        return all(parts)
                .thenCompose(held -> all(leaders.keySet().stream()
                                .map(leader -> leader.goOn(id))
                                .toList())
                        .thenApply(lasted -> join(id, held, !lasted.contains(false))))
                .whenComplete((cut, failure) -> {
                    if (failure != null || !cut.hasPinnedLogs()) {
                        leaders.keySet().forEach(leader -> leader.release(id));
                    }
                });
    }

    private Cut join(long id, List<Cut> parts, boolean lasted) {
        List<LogEnd> logs = parts.stream()
                .flatMap(part -> part.logs().stream())
                .sorted(Comparator.comparingInt(LogEnd::partition))
                .toList();
        // The leader of partition 1 knows of an added partition before any client does; this node may not.
        PartitionCounts counts = parts.stream()
                .map(part -> new PartitionCounts(part.hashModulus(), part.active(), part.created()))
                .reduce(router.counts(), PartitionCounts::merge);
        if (!lasted || counts.created() != logs.size()) {
            throw new CompletionException(new IOException(
                    lasted
                            ? "partitions are being added"
                            : "a leader was too busy for a recovery point, or has changed"));
        }
        return new Cut(id, counts.hashModulus(), counts.active(), counts.created(), logs);
    }

    // The fence

    /**
     * The other partitions are read before partition 1 is unfenced, and lose only the fence that they had then. That
     * attempt can no longer be decided, whereas a later one could.
     */
    private CompletableFuture<?> unfence(boolean force) {
        return onOthers(other -> readFence(other).handle((fence, failure) -> Optional.ofNullable(fence)))
                .thenCompose(fences -> (force ? readFence(1) : CompletableFuture.completedFuture(Fence.UNDECIDED))
                        .thenCompose(expected -> changeFirst(expected, Fence.NONE))
                        .thenCompose(first -> all(IntStream.range(0, fences.size())
                                .mapToObj(index -> lift(index + 2, fences.get(index)))
                                .toList())));
    }

    private CompletableFuture<Long> lift(int partition, Optional<Long> fence) {
        return fence.map(expected -> changeFence(partition, expected, Fence.NONE))
                .orElseGet(() -> CompletableFuture.failedFuture(
                        new IOException("partition " + partition + " is not available, and may still be fenced")));
    }

    private CompletableFuture<Long> changeFirst(long expected, long next) {
        return changeFence(1, expected, next).thenApply(fence -> {
            if (fence != next) {
                throw new FenceConflict(
                        Fence.isDecided(fence)
                                ? "a mirror has taken over from this site, which must stay fenced"
                                : "the fence was lifted or replaced meanwhile");
            }
            return fence;
        });
    }

    private CompletableFuture<Long> readFence(int partition) {
        return changeFence(partition, Fence.NONE, Fence.NONE);
    }

    private CompletableFuture<Long> changeFence(int partition, long expected, long next) {
        return router.leaderOf(partition).changeFence(partition, expected, next);
    }

    private <T> CompletableFuture<List<T>> onOthers(IntFunction<CompletableFuture<T>> step) {
        return all(IntStream.rangeClosed(2, router.counts().created())
                .mapToObj(step)
                .toList());
    }

    /** Completes when all have, also if some fail. */
    static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> futures.stream().map(CompletableFuture::join).toList());
    }
}

package io.corduroy.server.partition;

import io.corduroy.log.CopiedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * A consistent cut across all partitions, wherever they are led. Each partition pins its log and holds back its output
 * until all have done so. No copy can therefore contain the effect of an event that another copy lacks, and
 * cross-partition transactions recover as after a crash.
 *
 * <p>All methods block; do not call them on an event loop.
 */
final class ConsistentCut implements AutoCloseable {
    private static final int ATTEMPTS = 30;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** The response timeout, after which a request is retried. */
    private static final int RESPONSE_TIMEOUT_MS = 5_000;

    private static final int RETRIES = 6;

    /** A leader unpins its logs when it is not read, as while the logs of other leaders are copied. */
    private static final long RENEWAL_NS = TimeUnit.SECONDS.toNanos(30);

    private final long number = ThreadLocalRandom.current().nextLong();
    private final Map<LogHolder, List<Integer>> leaders;
    private final Map<Integer, Long> ends = new TreeMap<>();
    private long renewedNs;

    private ConsistentCut(Map<LogHolder, List<Integer>> leaders) {
        renewedNs = System.nanoTime();
        this.leaders = leaders;
    }

    /**
     * Pins the logs of all partitions.
     *
     * @param leaders supplies the currently known leaders and their partitions
     * @throws IOException if no consistent cut was found; nothing is pinned then
     */
    static ConsistentCut hold(Supplier<Map<LogHolder, List<Integer>>> leaders) throws IOException {
        String obstacle = "";
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            ConsistentCut moment = new ConsistentCut(leaders.get());
            boolean held = false;
            try {
                // A partition that was added meanwhile may already hold part of a transaction.
                held = moment.holdAll()
                        && moment.ends.size()
                                == leaders.get().values().stream()
                                        .mapToInt(List::size)
                                        .sum();
                obstacle = "the nodes are too busy";
            } catch (ExecutionException | TimeoutException e) {
                Throwable cause = e.getCause() == null ? e : e.getCause();
                obstacle = cause.getMessage() == null ? "a node is not responding" : cause.getMessage();
            } finally {
                if (!held) {
                    moment.close();
                }
            }
            if (held) {
                return moment;
            }
            LockSupport.parkNanos(PAUSE_NS); // leaders may be changing
        }
        throw new IOException("cannot take a consistent snapshot of all partitions: " + obstacle);
    }

    /** Returns whether there was an instant at which all partitions were pinned and holding back their output. */
    private boolean holdAll() throws IOException, ExecutionException, TimeoutException {
        List<CompletableFuture<Map<Integer, Long>>> holding = new ArrayList<>();
        leaders.forEach((node, partitions) -> holding.add(node.hold(number, partitions)));
        for (CompletableFuture<Map<Integer, Long>> held : holding) {
            ends.putAll(await(held));
        }
        List<CompletableFuture<Boolean>> speaking =
                leaders.keySet().stream().map(node -> node.goOn(number)).toList();
        boolean lasted = true;
        for (CompletableFuture<Boolean> spoken : speaking) {
            lasted &= await(spoken);
        }
        return lasted;
    }

    private static <T> T await(CompletableFuture<T> response) throws IOException, ExecutionException, TimeoutException {
        try {
            return response.get(RESPONSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Where the copy of each partition ends. */
    Map<Integer, Long> endPositions() {
        return ends;
    }

    /** The files of a partition's log. */
    List<CopiedFile> files(int partition) throws IOException {
        LogHolder leader = leaderOf(partition);
        return ask(() -> leader.files(number, partition));
    }

    /** Reads a chunk of a log file. */
    ByteBuffer read(int partition, int file, long offset, int lengthBytes) throws IOException {
        LogHolder leader = leaderOf(partition);
        return ask(() -> leader.read(number, partition, file, offset, lengthBytes));
    }

    /** Keeps the logs of all leaders pinned; call it between reads. */
    void renew(long nowNs) throws IOException {
        if (nowNs - renewedNs >= RENEWAL_NS) {
            renewedNs = nowNs;
            for (List<Integer> partitions : leaders.values()) {
                files(partitions.get(0));
            }
        }
    }

    private LogHolder leaderOf(int partition) {
        return leaders.entrySet().stream()
                .filter(node -> node.getValue().contains(partition))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
    }

    private static <T> T ask(Supplier<CompletableFuture<T>> question) throws IOException {
        for (int left = RETRIES; ; left--) {
            try {
                return await(question.get());
            } catch (ExecutionException e) {
                Throwable cause = e.getCause() == null ? e : e.getCause();
                if (!(cause instanceof TimeoutException) || left == 0) {
                    throw new IOException(String.valueOf(cause.getMessage()), e);
                }
            } catch (TimeoutException e) {
                if (left == 0) {
                    throw new IOException("a partition leader stopped responding during the backup", e);
                }
            }
        }
    }

    /** Unpins all logs. */
    @Override
    public void close() {
        leaders.keySet().forEach(node -> node.release(number));
    }
}

package io.corduroy.server.mirror;

import io.corduroy.protocol.mirror.Cut;
import io.corduroy.protocol.mirror.LogEnd;
import io.corduroy.protocol.mirror.MirrorRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Brings all logs up to one cut. It keeps a window of requests outstanding, and takes the logs in turn. */
final class CutTransfer {

    /** With the largest reads, 8 MiB per round trip. */
    private static final int WINDOW = 32;

    /** A copy survives this many failures in a row of one log's requests, as during a leader's restart. */
    private static final int MAX_FAILURES = 8;

    /** How far reads of files may be ahead of the copy rate. */
    private static final int BURST_MS = 100;

    final Cut cut;
    final long askedMs;
    private final long copyBytesPerSecond;
    private final List<LogFeed> feeds = new ArrayList<>();
    private final int[] failures;
    private final Queue<Part> outstanding = new ArrayDeque<>();
    private int turn;
    private double copyDueMs;

    /** A request, and its response while that waits for earlier ones. */
    static final class Part {
        final MirrorRequest request;
        private final int feed;
        private @Nullable ByteBuffer response;

        private Part(MirrorRequest request, int feed) {
            this.request = request;
            this.feed = feed;
        }
    }

    CutTransfer(MirrorStore store, Cut cut, long askedMs, long copyBytesPerSecond) throws IOException {
        this.cut = cut;
        this.askedMs = askedMs;
        this.copyBytesPerSecond = copyBytesPerSecond;
        for (LogEnd end : cut.logs()) {
            feeds.add(
                    end.pinned()
                            ? new CopyFeed(cut.id(), end.partition(), store.logDirectory(end.partition()))
                            : new BatchFeed(store.log(end.partition()), end.position()));
        }
        failures = new int[feeds.size()];
    }

    /** The next request to send; empty if there is none for now. */
    Optional<Part> next(long nowMs) {
        for (int tried = 0; tried < feeds.size() && outstanding.size() < WINDOW; tried++) {
            turn = (turn + 1) % feeds.size();
            boolean throttled = feeds.get(turn) instanceof CopyFeed && copyDueMs > nowMs + BURST_MS;
            Optional<MirrorRequest> request =
                    throttled ? Optional.empty() : feeds.get(turn).next();
            if (request.isPresent()) {
                if (request.get() instanceof MirrorRequest.ReadFile read) {
                    copyDueMs = Math.max(copyDueMs, (double) nowMs) + 1_000.0 * read.lengthBytes() / copyBytesPerSecond;
                }
                Part part = new Part(request.get(), turn);
                outstanding.add(part);
                return Optional.of(part);
            }
        }
        return Optional.empty();
    }

    void onResponse(Part part, ByteBuffer response, long nowMs) throws IOException, TransferException {
        part.response = response;
        for (Part first = outstanding.peek(); first != null && first.response != null; first = outstanding.peek()) {
            outstanding.remove();
            feeds.get(first.feed).accept(first.request, first.response, nowMs);
            failures[first.feed] = 0;
        }
    }

    /** Counts a refused request, and returns whether to give up. */
    boolean onRefused(Part part) {
        return ++failures[part.feed] >= MAX_FAILURES;
    }

    /**
     * Whether it can go on after an interruption. Only an unfinished copy is worth it, and only its pins prove that the
     * source has not been restarted, perhaps with other data at the positions of the cut.
     */
    boolean isResumable() {
        return feeds.stream().anyMatch(feed -> feed instanceof CopyFeed && !feed.isDone());
    }

    /** Forgets the outstanding requests, to repeat them. */
    void rewind() {
        outstanding.clear();
        feeds.forEach(LogFeed::rewind);
    }

    boolean isDone() {
        return feeds.stream().allMatch(LogFeed::isDone);
    }

    long remainingBytes() {
        return feeds.stream().mapToLong(LogFeed::remainingBytes).sum();
    }

    void abandon() throws IOException {
        for (LogFeed feed : feeds) {
            feed.abandon();
        }
    }
}

package io.corduroy.replication;

import io.corduroy.log.CopiedFile;
import io.corduroy.log.ReceivedCopy;
import io.corduroy.replication.PeerMessage.CopyOffer;
import io.corduroy.replication.PeerMessage.CopyPart;
import io.corduroy.replication.PeerMessage.CopyRequest;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The follower's side of a full copy, needed when the leader has deleted batches that this replica lacks. It requests a
 * few chunks at a time under a rate limit. The local log is unchanged until the copy is complete.
 */
final class CopyReceiver {
    private static final Logger LOG = LoggerFactory.getLogger(CopyReceiver.class);
    private static final long BEING_WRITTEN = Long.MAX_VALUE;
    private static final long REPORT_NS = 5_000_000_000L;
    private static final long SECOND_NS = 1_000_000_000L;

    private final int leader;
    private final CopyOffer offer;
    private final ReplicaConfig config;
    private final ReplicaOutbox outbox;
    /** The chunks in flight, with the time of each request. */
    private final Map<Chunk, Long> inFlight = new LinkedHashMap<>();
    /** Bytes of each file that are not written yet. */
    private final long[] missing;

    private final long totalBytes;
    private @Nullable ReceivedCopy received;
    private int incompleteFiles;
    private long doneBytes;
    private int nextFile;
    private long nextOffset;
    private long allowedBytes;
    private long allowedNs;
    private long reportedBytes;
    private long reportedNs;
    private long tickNs;
    /** Number of replicas on this node that are copying, including this one. */
    private int copying = 1;

    private boolean failed;
    private boolean stopped;
    private boolean dropped;

    private record Chunk(int file, long offset, int lengthBytes) {}

    CopyReceiver(
            int leader, CopyOffer offer, ReplicaLog local, ReplicaConfig config, ReplicaOutbox outbox, long nowNs) {
        this.leader = leader;
        this.offer = offer;
        this.config = config;
        this.outbox = outbox;
        missing = offer.files().stream().mapToLong(CopiedFile::lengthBytes).toArray();
        incompleteFiles = missing.length;
        totalBytes = offer.files().stream().mapToLong(CopiedFile::lengthBytes).sum();
        allowedNs = nowNs;
        reportedNs = nowNs;
        tickNs = nowNs;
        LOG.info("copying {} MiB in {} files from node {}", totalBytes >> 20, missing.length, leader);
        outbox.run(() -> begin(local));
    }

    private Runnable begin(ReplicaLog local) {
        try {
            ReceivedCopy begun = local.receive(offer.files());
            return () -> {
                received = begun;
                if (stopped) {
                    outbox.run(() -> drop(begun));
                    return;
                }
                for (int file = 0; file < missing.length; file++) {
                    completeIfWritten(begun, file); // some are empty
                }
            };
        } catch (IOException e) {
            return () -> {
                fail(e);
                dropped = true;
            };
        }
    }

    boolean isOf(CopyOffer other) {
        return offer.epoch() == other.epoch() && offer.copy() == other.copy();
    }

    long epoch() {
        return offer.epoch();
    }

    /** End position of the copied log. */
    long endPosition() {
        return offer.endPosition();
    }

    /** The copy, once it is complete. */
    Optional<ReceivedCopy> completed() {
        return incompleteFiles == 0 && !stopped ? Optional.ofNullable(received) : Optional.empty();
    }

    /** Whether this copy is cleaned up, so that another may begin. A failure adds a retry delay. */
    boolean isOver(long nowNs) {
        return dropped && (!failed || nowNs - tickNs > config.retryCopyNs());
    }

    // Requesting

    /** Divides the rate limit among this many copying replicas, including this one. */
    void share(int replicas) {
        copying = replicas;
    }

    void tick(long nowNs) {
        if (received == null || stopped) {
            return;
        }
        tickNs = nowNs;
        for (Map.Entry<Chunk, Long> chunk : inFlight.entrySet()) {
            if (chunk.getValue() != BEING_WRITTEN && nowNs - chunk.getValue() > config.repeatCopyNs()) {
                chunk.setValue(nowNs); // the request or its response was lost
                ask(chunk.getKey());
            }
        }
        askForMore(nowNs);
        report(nowNs);
    }

    private void askForMore(long nowNs) {
        ReplicaTuning tuning = config.tuning();
        long earned = (long) ((double) config.copyBytesPerSecond() / copying * (nowNs - allowedNs) / SECOND_NS);
        if (earned > 0) {
            allowedBytes =
                    Math.min(allowedBytes + earned, (long) tuning.copyChunksInFlight() * tuning.copyChunkBytes());
            allowedNs = nowNs;
        }
        while (allowedBytes > 0 && inFlight.size() < tuning.copyChunksInFlight() && nextFile < missing.length) {
            long left = offer.files().get(nextFile).lengthBytes() - nextOffset;
            if (left == 0) {
                nextFile++;
                nextOffset = 0;
                continue;
            }
            Chunk chunk = new Chunk(nextFile, nextOffset, (int) Math.min(left, tuning.copyChunkBytes()));
            nextOffset += chunk.lengthBytes;
            allowedBytes -= chunk.lengthBytes;
            inFlight.put(chunk, nowNs);
            ask(chunk);
        }
    }

    private void ask(Chunk chunk) {
        outbox.send(leader, new CopyRequest(offer.epoch(), offer.copy(), chunk.file, chunk.offset, chunk.lengthBytes));
    }

    private void report(long nowNs) {
        if (nowNs - reportedNs >= REPORT_NS) {
            LOG.info(
                    "copying from node {}: {} of {} MiB, {} MiB/s",
                    leader,
                    doneBytes >> 20,
                    totalBytes >> 20,
                    (long) ((double) (doneBytes - reportedBytes) * SECOND_NS / (nowNs - reportedNs)) >> 20);
            reportedBytes = doneBytes;
            reportedNs = nowNs;
        }
    }

    // Writing

    void onChunk(CopyPart message, long nowNs) {
        Chunk chunk =
                new Chunk(message.file(), message.offset(), message.bytes().remaining());
        ReceivedCopy to = received;
        Long requested = inFlight.get(chunk);
        if (to == null
                || stopped
                || message.copy() != offer.copy()
                || requested == null
                || requested == BEING_WRITTEN) {
            return; // from another copy, or a duplicate
        }
        inFlight.put(chunk, BEING_WRITTEN);
        outbox.run(() -> write(to, chunk, message));
        askForMore(nowNs);
    }

    private Runnable write(ReceivedCopy to, Chunk chunk, CopyPart message) {
        try {
            to.write(chunk.file, chunk.offset, message.bytes());
            return () -> {
                inFlight.remove(chunk);
                missing[chunk.file] -= chunk.lengthBytes;
                doneBytes += chunk.lengthBytes;
                completeIfWritten(to, chunk.file);
            };
        } catch (IOException e) {
            return () -> fail(e);
        }
    }

    private void completeIfWritten(ReceivedCopy of, int file) {
        if (missing[file] == 0) {
            outbox.run(() -> complete(of, file));
        }
    }

    private Runnable complete(ReceivedCopy of, int file) {
        try {
            of.complete(file);
            return () -> incompleteFiles--;
        } catch (IOException e) {
            return () -> fail(e);
        }
    }

    private void fail(IOException cause) {
        if (!stopped) {
            failed = true;
            LOG.error("copying from node {} failed; will retry", leader, cause);
            stop();
        }
    }

    /** Cancels the copy and deletes its files. */
    void stop() {
        if (!stopped) {
            stopped = true;
            ReceivedCopy partial = received;
            if (partial != null) { // otherwise begin() cleans up
                outbox.run(() -> drop(partial));
            }
        }
    }

    private Runnable drop(ReceivedCopy partial) {
        try {
            partial.drop();
        } catch (IOException e) {
            LOG.warn("cannot delete a partial copy; the next copy or start deletes it", e);
        }
        return () -> dropped = true;
    }
}

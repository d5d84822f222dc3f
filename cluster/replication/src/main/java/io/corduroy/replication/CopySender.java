package io.corduroy.replication;

import io.corduroy.log.CopiedFile;
import io.corduroy.log.LogCopy;
import io.corduroy.replication.PeerMessage.CopyOffer;
import io.corduroy.replication.PeerMessage.CopyPart;
import io.corduroy.replication.PeerMessage.CopyRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's side of full copies (Raft's <em>InstallSnapshot</em>). A follower that needs deleted batches copies a
 * snapshot of the log and continues from its end. The snapshot's files and the later log are retained until the
 * follower catches up or times out.
 */
final class CopySender {
    private static final Logger LOG = LoggerFactory.getLogger(CopySender.class);

    private final long epoch;
    private final ReplicaLog local;
    private final ReplicaConfig config;
    private final ReplicaOutbox outbox;
    private final Map<Integer, Offer> offers = new TreeMap<>();
    private long lastNumber;

    /** A copy offered to one follower. */
    private static final class Offer {
        final long number;
        final LogCopy copy;
        /** Empty until the file sizes have been read. */
        List<CopiedFile> files = List.of();

        boolean isAskedFor;
        long askedNs;
        long offeredNs;
        int reads;
        long sentBytes;

        Offer(long number, LogCopy copy, long nowNs, long offeredNs) {
            this.number = number;
            this.copy = copy;
            this.askedNs = nowNs;
            this.offeredNs = offeredNs;
        }
    }

    CopySender(long epoch, ReplicaLog local, ReplicaConfig config, ReplicaOutbox outbox) {
        this.epoch = epoch;
        this.local = local;
        this.config = config;
        this.outbox = outbox;
    }

    /** Offers a copy to a follower. Returns its end position, or -1 if too many copies are held. */
    long begin(int node, long nowNs) {
        LogCopy copy = local.holdCopy();
        if (copy == null) {
            return -1;
        }
        Offer offer = new Offer(++lastNumber, copy, nowNs, nowNs - config.repeatCopyNs());
        offers.put(node, offer);
        LOG.info("offering a full copy of the log: follower={} endPosition={}", node, copy.endPosition());
        outbox.run(() -> list(node, offer));
        return copy.endPosition();
    }

    private Runnable list(int node, Offer offer) {
        try {
            List<CopiedFile> files = offer.copy.files();
            return () -> offer.files = files;
        } catch (IOException e) {
            return () -> {
                LOG.warn("cannot list the files for a full copy, will retry: follower={}", node, e);
                end(node, offer);
            };
        }
    }

    /** Whether the follower is still copying. Ends its offer once it has acknowledged the copy's end position. */
    boolean isCopying(FollowerTracker peer) {
        Offer offer = offers.get(peer.node);
        if (offer != null && peer.matchPosition >= offer.copy.endPosition()) {
            LOG.info("full copy complete: follower={} endPosition={}", peer.node, offer.copy.endPosition());
            end(peer.node, offer);
            return false;
        }
        return offer != null;
    }

    /** Resends offers to silent followers. Cancels offers that time out, and all of them if the disk is full. */
    void tick(long nowNs) {
        for (Map.Entry<Integer, Offer> entry : List.copyOf(offers.entrySet())) {
            int node = entry.getKey();
            Offer offer = entry.getValue();
            if (local.isFull() || nowNs - offer.askedNs > config.copyTimeoutNs()) {
                LOG.warn("full copy cancelled, the follower timed out or the disk is full: follower={}", node);
                end(node, offer);
            } else if (!offer.files.isEmpty()
                    && nowNs - offer.offeredNs >= config.repeatCopyNs()
                    && !(offer.isAskedFor && nowNs - offer.askedNs < config.repeatCopyNs())) {
                offer.offeredNs = nowNs;
                outbox.send(node, new CopyOffer(epoch, offer.number, offer.copy.endPosition(), offer.files));
            }
        }
    }

    void onRequest(int from, CopyRequest request, long nowNs) {
        Offer offer = offers.get(from);
        if (offer == null
                || offer.number != request.copy()
                || offer.reads == config.tuning().maxCopyReads()) {
            return; // the follower retries or receives a newer offer
        }
        offer.isAskedFor = true;
        offer.askedNs = nowNs;
        offer.reads++;
        outbox.run(() -> read(from, offer, request));
    }

    private Runnable read(int node, Offer offer, CopyRequest request) {
        try {
            int length = Math.min(request.lengthBytes(), ReplicaTuning.DEFAULTS.copyChunkBytes());
            ByteBuffer bytes = offer.copy.read(request.file(), request.offset(), length);
            return () -> {
                offer.reads--;
                offer.sentBytes += bytes.remaining();
                if (offers.get(node) == offer) { // otherwise the file may have been recycled
                    outbox.send(node, new CopyPart(epoch, offer.number, request.file(), request.offset(), bytes));
                }
            };
        } catch (IOException | IndexOutOfBoundsException e) {
            return () -> {
                offer.reads--;
                LOG.warn("cannot read a chunk of a full copy: follower={} request={}", node, request, e);
            };
        }
    }

    private void end(int node, Offer offer) {
        local.release(offer.copy);
        offers.remove(node, offer);
    }

    /** Percentage of its copy sent to a follower, including repeated chunks; 0 if it is not copying. */
    int sentPercent(int node) {
        Offer offer = offers.get(node);
        long bytes = offer == null
                ? 0
                : offer.files.stream().mapToLong(CopiedFile::lengthBytes).sum();
        return offer == null || bytes == 0 ? 0 : (int) Math.min(99, 100.0 * offer.sentBytes / bytes);
    }

    /** Cancels the offers to all other nodes. */
    void retain(Collection<Integer> nodes) {
        for (Map.Entry<Integer, Offer> entry : List.copyOf(offers.entrySet())) {
            if (!nodes.contains(entry.getKey())) {
                end(entry.getKey(), entry.getValue());
            }
        }
    }

    /** Cancels all offers. */
    void close() {
        offers.values().forEach(offer -> local.release(offer.copy));
        offers.clear();
    }

    /** The lowest position from which a copying follower will continue. */
    long firstEndPosition() {
        if (offers.isEmpty()) {
            return Long.MAX_VALUE; // hot path: called for every acknowledgment
        }
        return offers.values().stream()
                .mapToLong(offer -> offer.copy.endPosition())
                .min()
                .orElse(Long.MAX_VALUE);
    }
}

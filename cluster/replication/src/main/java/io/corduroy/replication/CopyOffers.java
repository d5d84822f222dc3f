package io.corduroy.replication;

import io.corduroy.log.CopiedFile;
import io.corduroy.log.LogCopy;
import io.corduroy.replication.PeerMessage.CopyOffer;
import io.corduroy.replication.PeerMessage.CopyPiece;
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
 * What a leader does for replicas that lack what is deleted here: each may copy the whole log as it is at a moment, and then follow from there. Until it does, or has asked for nothing for
 * long, the files of its copy stay, and what came after them.
 */
final class CopyOffers {
    private static final Logger LOG = LoggerFactory.getLogger(CopyOffers.class);
    private static final int MOST_READS = 16;

    private final long epoch;
    private final LocalCopy local;
    private final ReplicaConfig config;
    private final ReplicaOutbox outbox;
    private final Map<Integer, Offer> offers = new TreeMap<>();
    private long lastNumber;

    /** One of them. */
    private static final class Offer {
        final long number;
        final LogCopy copy;
        /** Empty until the disk has said how long they are. */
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

    CopyOffers(long epoch, LocalCopy local, ReplicaConfig config, ReplicaOutbox outbox) {
        this.epoch = epoch;
        this.local = local;
        this.config = config;
        this.outbox = outbox;
    }

    /** Offers everything to a replica; returns where that ends, or -1 if too many are copying. */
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

    /** Whether a replica has to copy; not any more if it turns out to have everything up to there. */
    boolean isCopying(Peer peer) {
        Offer offer = offers.get(peer.node);
        if (offer != null && peer.matchPosition >= offer.copy.endPosition()) {
            LOG.info("full copy complete: follower={} endPosition={}", peer.node, offer.copy.endPosition());
            end(peer.node, offer);
            return false;
        }
        return offer != null;
    }

    /** Says it again to who does not ask, and gives up who has not asked for long; everybody, if the disk is full. */
    void tick(long nowNs) {
        for (Map.Entry<Integer, Offer> entry : List.copyOf(offers.entrySet())) {
            int node = entry.getKey();
            Offer offer = entry.getValue();
            if (local.isFull() || nowNs - offer.askedNs > config.giveUpCopyNs()) {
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
        if (offer == null || offer.number != request.copy() || offer.reads == MOST_READS) {
            return; // it asks again, or hears of another copy
        }
        offer.isAskedFor = true;
        offer.askedNs = nowNs;
        offer.reads++;
        outbox.run(() -> read(from, offer, request));
    }

    private Runnable read(int node, Offer offer, CopyRequest request) {
        try {
            int length = Math.min(request.lengthBytes(), Fetching.PIECE_BYTES);
            ByteBuffer bytes = offer.copy.read(request.file(), request.offset(), length);
            return () -> {
                offer.reads--;
                offer.sentBytes += bytes.remaining();
                if (offers.get(node) == offer) { // else the file may have been another one already
                    outbox.send(node, new CopyPiece(epoch, offer.number, request.file(), request.offset(), bytes));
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

    /** How much of its copy a replica was sent, in percent; 0 if it does not copy. Pieces that it asks for again count again. */
    int sentPercent(int node) {
        Offer offer = offers.get(node);
        long bytes = offer == null
                ? 0
                : offer.files.stream().mapToLong(CopiedFile::lengthBytes).sum();
        return offer == null || bytes == 0 ? 0 : (int) Math.min(99, 100.0 * offer.sentBytes / bytes);
    }

    /** Others have no replicas any more. */
    void retain(Collection<Integer> nodes) {
        for (Map.Entry<Integer, Offer> entry : List.copyOf(offers.entrySet())) {
            if (!nodes.contains(entry.getKey())) {
                end(entry.getKey(), entry.getValue());
            }
        }
    }

    /** Nobody copies from here any more. */
    void close() {
        offers.values().forEach(offer -> local.release(offer.copy));
        offers.clear();
    }

    /** Where the first of those who copy will go on. */
    long firstEndPosition() {
        return offers.values().stream()
                .mapToLong(offer -> offer.copy.endPosition())
                .min()
                .orElse(Long.MAX_VALUE);
    }
}

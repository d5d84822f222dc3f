package io.corduroy.server.cluster;

import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.MetadataRecord.Leads;
import io.corduroy.server.cluster.ClusterHealth.PartitionHealth;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.transport.loop.Loop;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Connects the health reports and the repairs of this node's replicas to the other nodes. Any thread. */
final class ReplicaMonitor {
    private static final int BROADCAST_MS = 500;

    final int node;
    final PeerTransport peers;
    final ScrubBudget budget;
    final QuorumContact contact;
    private final Loop loop;
    private final Supplier<ClusterImage> image;
    private final HealthTracker tracker = new HealthTracker();
    private final Map<Integer, ReplicaRepair> repairs = new ConcurrentHashMap<>();
    private final Map<Integer, ReplicaAgreement> agreements = new ConcurrentHashMap<>();

    ReplicaMonitor(
            int node,
            PeerTransport peers,
            ScrubBudget budget,
            QuorumContact contact,
            Loop loop,
            Supplier<ClusterImage> image) {
        this.node = node;
        this.peers = peers;
        this.budget = budget;
        this.contact = contact;
        this.loop = loop;
        this.image = image;
    }

    void register(int partition, ReplicaRepair repair) {
        repairs.put(partition, repair);
    }

    void register(int partition, ReplicaAgreement agreement) {
        agreements.put(partition, agreement);
    }

    void unregister(int partition) {
        repairs.remove(partition);
        agreements.remove(partition);
    }

    void publish(ReplicaStatus status) {
        tracker.onStatus(node, status, loop.nowNs());
    }

    /** Sends this node's statuses to all others, now and periodically. */
    void broadcast() {
        LoopTasks.schedule(loop, BROADCAST_MS, this::broadcast); // first, so that a failure does not end the series
        peers.noteAll(ReplicaStatus.SUBJECT, ReplicaStatus.encode(tracker.statusesOf(node, loop.nowNs())));
    }

    PartitionHealth health(int partition) {
        return health(partition, image.get());
    }

    PartitionHealth health(int partition, ClusterImage known) {
        return tracker.health(partition, known, loop.nowNs());
    }

    /** Corrects an image by the nodes and leaders that this node hears. */
    ClusterImage observe(ClusterImage last) {
        return last.asObserved(other -> contact.hears(other, loop.nowNs()), this::servingLeader);
    }

    Optional<Leads> servingLeader(ClusterImage.Partition partition) {
        return tracker.servingLeader(partition, loop.nowNs());
    }

    /** Whether the partition has a working leader, and neither it nor the metadata counts this node as a replica. */
    boolean hasMovedAway(int partition) {
        ClusterImage.Partition known = image.get().partitions().get(partition);
        return known != null && !known.isNeededOn(node) && tracker.isLedWithout(partition, node, loop.nowNs());
    }

    /** Handles a note about health or repair; returns false if it has another subject. */
    boolean onNote(int from, int subject, ByteBuffer note) {
        if (subject == ReplicaStatus.SUBJECT) {
            ReplicaStatus.decode(note).forEach(status -> tracker.onStatus(from, status, loop.nowNs()));
            return true;
        }
        if (subject != BatchExchange.REQUEST && subject != BatchExchange.RESPONSE && subject != DigestNote.SUBJECT) {
            return false;
        }
        try {
            ByteBuffer in = note.duplicate();
            int partition = in.getInt();
            ReplicaRepair repair = repairs.get(partition);
            if (subject == DigestNote.SUBJECT) {
                Optional.ofNullable(agreements.get(partition))
                        .ifPresent(own -> own.onNote(from, DigestNote.decode(in)));
            } else if (repair != null && subject == BatchExchange.REQUEST) {
                repair.onBatchRequest(from, in.getLong());
            } else if (repair != null) {
                repair.onChunk(from, BatchExchange.Chunk.decode(in));
            }
            return true;
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("truncated repair message", e);
        }
    }
}

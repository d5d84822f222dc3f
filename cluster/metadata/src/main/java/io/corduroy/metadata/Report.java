package io.corduroy.metadata;

import io.corduroy.replication.Release;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/**
 * A node's periodic status report to the controller. Each report is complete, so losing one does no harm.
 *
 * @param incarnation random ID of its process
 * @param leaving whether it is about to stop
 * @param clientAddress {@code host:port} for clients; empty if it has none
 * @param peerAddress {@code host:port} for other nodes
 * @param replicas the status of its replicas
 * @param release its software release
 * @param listeners the {@code host:port} of each additional listener, by name
 * @param zone empty if it has none
 * @param disk the condition of its disk
 * @param ready whether it has caught up since its start and nothing stalls it
 */
public record Report(
        int node,
        long incarnation,
        boolean leaving,
        String clientAddress,
        String peerAddress,
        List<OfReplica> replicas,
        Release release,
        Map<String, String> listeners,
        String zone,
        DiskCondition disk,
        boolean ready) {

    /**
     * The status of one replica.
     *
     * @param votedEpoch its current epoch, which a nomination must exceed
     * @param leadingEpoch the epoch in which it leads and serves, or 0
     * @param logId the log's ID, if it leads
     * @param better a better candidate that this nominee has found, or {@link ClusterImage#NOBODY}
     * @param copies the committed membership if it leads; otherwise {@link ActualReplicas#UNKNOWN}
     */
    public record OfReplica(
            int partition, long votedEpoch, long leadingEpoch, long logId, int better, ActualReplicas copies) {}

    public Report {
        replicas = List.copyOf(replicas);
        listeners = Map.copyOf(listeners);
    }

    /** Encodes the report as described in the package documentation. */
    public ByteBuffer encode() {
        return FieldCodec.write(out -> {
            out.writeInt(node);
            out.writeLong(incarnation);
            out.writeBoolean(leaving);
            FieldCodec.writeText(out, clientAddress);
            FieldCodec.writeText(out, peerAddress);
            out.writeInt(replicas.size());
            for (OfReplica replica : replicas) {
                out.writeInt(replica.partition());
                out.writeLong(replica.votedEpoch());
                out.writeLong(replica.leadingEpoch());
                out.writeLong(replica.logId());
                out.writeInt(replica.better());
                replica.copies().write(out);
            }
            NodeReleases.write(release, out);
            boolean hasDisk = !disk.equals(DiskCondition.HEALTHY) || !ready;
            if (!listeners.isEmpty() || !zone.isEmpty() || hasDisk) {
                FieldCodec.writeTexts(out, listeners);
            }
            if (!zone.isEmpty() || hasDisk) {
                FieldCodec.writeText(out, zone);
            }
            if (hasDisk) {
                out.writeByte(disk.state().code);
                out.writeInt(disk.slowestCallMs());
            }
            if (!ready) {
                out.writeBoolean(true);
            }
        });
    }

    /**
     * Decodes a report.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Report decode(ByteBuffer bytes) {
        return FieldCodec.readFirst(
                bytes,
                in -> new Report(
                        in.getInt(),
                        in.getLong(),
                        in.get() != 0,
                        FieldCodec.readText(in),
                        FieldCodec.readText(in),
                        FieldCodec.readList(
                                in,
                                each -> new OfReplica(
                                        each.getInt(),
                                        each.getLong(),
                                        each.getLong(),
                                        each.getLong(),
                                        each.getInt(),
                                        ActualReplicas.read(each))),
                        NodeReleases.read(in),
                        in.hasRemaining() ? FieldCodec.readTexts(in) : Map.of(),
                        in.hasRemaining() ? FieldCodec.readText(in) : "",
                        in.hasRemaining()
                                ? new DiskCondition(DiskCondition.State.of(in.get()), in.getInt())
                                : DiskCondition.HEALTHY,
                        !in.hasRemaining() || in.get() == 0));
    }
}

package io.corduroy.metadata;

import io.corduroy.replication.Release;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a node says of itself to whoever leads partition 0: all of it, again and again, so that nothing hangs on a single one.
 *
 * @param incarnation random number of its process
 * @param leaving whether it is about to stop
 * @param clientAddress {@code host:port} where clients reach it, empty if they do not
 * @param peerAddress {@code host:port} where other nodes reach it
 * @param replicas of its partitions
 * @param release what it runs
 * @param listeners the {@code host:port} of each additional listener, by name
 */
public record Report(
        int node,
        long incarnation,
        boolean leaving,
        String clientAddress,
        String peerAddress,
        List<OfReplica> replicas,
        Release release,
        Map<String, String> listeners) {

    /**
     * What it says of one replica.
     *
     * @param promisedEpoch the highest that it has promised; a nomination has to go beyond
     * @param leadingEpoch in which it leads and serves, 0 if it does not
     * @param logId of the partition it leads
     * @param better who has more than this one, which was nominated; {@link ClusterImage#NOBODY} if that was not found
     * @param copies who has some, if it leads and that is committed; else {@link Copies#UNKNOWN}
     */
    public record OfReplica(
            int partition, long promisedEpoch, long leadingEpoch, long logId, int better, Copies copies) {}

    public Report {
        replicas = List.copyOf(replicas);
        listeners = Map.copyOf(listeners);
    }

    /** The report of a node without additional listeners. */
    public Report(
            int node,
            long incarnation,
            boolean leaving,
            String clientAddress,
            String peerAddress,
            List<OfReplica> replicas,
            Release release) {
        this(node, incarnation, leaving, clientAddress, peerAddress, replicas, release, Map.of());
    }

    @Nullable
    OfReplica of(int partition) {
        for (OfReplica replica : replicas) {
            if (replica.partition() == partition) {
                return replica;
            }
        }
        return null;
    }

    /** As bytes, drawn in the package's description. */
    public ByteBuffer encode() {
        return Fields.write(out -> {
            out.writeInt(node);
            out.writeLong(incarnation);
            out.writeBoolean(leaving);
            Fields.writeText(out, clientAddress);
            Fields.writeText(out, peerAddress);
            out.writeInt(replicas.size());
            for (OfReplica replica : replicas) {
                out.writeInt(replica.partition());
                out.writeLong(replica.promisedEpoch());
                out.writeLong(replica.leadingEpoch());
                out.writeLong(replica.logId());
                out.writeInt(replica.better());
                replica.copies().write(out);
            }
            Releases.write(release, out);
            if (!listeners.isEmpty()) {
                Fields.writeTexts(out, listeners);
            }
        });
    }

    /**
     * Reads what {@link #encode} wrote.
     *
     * @throws IllegalArgumentException if it is none
     */
    public static Report decode(ByteBuffer bytes) {
        return Fields.readFirst(
                bytes,
                in -> new Report(
                        in.getInt(),
                        in.getLong(),
                        in.get() != 0,
                        Fields.readText(in),
                        Fields.readText(in),
                        Fields.readList(
                                in,
                                each -> new OfReplica(
                                        each.getInt(),
                                        each.getLong(),
                                        each.getLong(),
                                        each.getLong(),
                                        each.getInt(),
                                        Copies.read(each))),
                        Releases.read(in),
                        in.hasRemaining() ? Fields.readTexts(in) : Map.of()));
    }
}

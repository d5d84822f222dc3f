package io.corduroy.metadata;

import io.corduroy.metadata.MetadataRecord.Draining;
import io.corduroy.metadata.MetadataRecord.Founded;
import io.corduroy.metadata.MetadataRecord.Grown;
import io.corduroy.metadata.MetadataRecord.Held;
import io.corduroy.metadata.MetadataRecord.LeaderZone;
import io.corduroy.metadata.MetadataRecord.Leads;
import io.corduroy.metadata.MetadataRecord.Leaving;
import io.corduroy.metadata.MetadataRecord.Listens;
import io.corduroy.metadata.MetadataRecord.NodeCame;
import io.corduroy.metadata.MetadataRecord.NodeLeft;
import io.corduroy.metadata.MetadataRecord.NodeWent;
import io.corduroy.metadata.MetadataRecord.NodeZone;
import io.corduroy.metadata.MetadataRecord.Nominated;
import io.corduroy.metadata.MetadataRecord.Nomination;
import io.corduroy.metadata.MetadataRecord.Placed;
import io.corduroy.metadata.MetadataRecord.Rebalancing;
import io.corduroy.metadata.MetadataRecord.Recovered;
import io.corduroy.metadata.MetadataRecord.ReplicationFactor;
import io.corduroy.metadata.MetadataRecord.Runs;
import io.corduroy.metadata.MetadataRecord.Upgraded;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Codec for the metadata records that the package documentation describes. */
final class MetadataRecordCodec {
    private static final int NODE_CAME_WITHOUT_PEER_ADDRESS = 1;
    private static final int NODE_WENT = 2;
    private static final int NOMINATED = 3;
    private static final int LEADS = 4;
    private static final int DRAINING = 5;
    private static final int FOUNDED = 6;
    private static final int NODE_CAME = 7;
    private static final int LEAVING = 8;
    private static final int NODE_LEFT = 9;
    private static final int PLACED = 10;
    private static final int HELD_WITHOUT_BEHIND = 11;
    private static final int REBALANCING = 12;
    private static final int RECOVERED = 13;
    private static final int HELD = 14;
    private static final int RUNS = 20;
    private static final int UPGRADED = 21;
    private static final int LISTENS = 22;
    private static final int GROWN = 23;
    private static final int REPLICATION_FACTOR = 24;
    private static final int NODE_ZONE = 25;
    private static final int LEADER_ZONE = 26;

    private MetadataRecordCodec() {}

    static ByteBuffer encode(MetadataRecord record) {
        return FieldCodec.write(out -> write(record, out));
    }

    private static void write(MetadataRecord record, DataOutputStream out) throws IOException {
        if (record instanceof NodeCame came) {
            out.writeByte(NODE_CAME);
            out.writeInt(came.node());
            out.writeLong(came.incarnation());
            FieldCodec.writeText(out, came.clientAddress());
            FieldCodec.writeText(out, came.peerAddress());
        } else if (record instanceof NodeWent went) {
            out.writeByte(NODE_WENT);
            out.writeInt(went.node());
        } else if (record instanceof Nominated nominated) {
            out.writeByte(NOMINATED);
            out.writeInt(nominated.nominations().size());
            for (Nomination nomination : nominated.nominations()) {
                out.writeInt(nomination.partition());
                out.writeLong(nomination.epoch());
                out.writeInt(nomination.node());
            }
        } else if (record instanceof Leads leads) {
            out.writeByte(LEADS);
            out.writeInt(leads.partition());
            out.writeLong(leads.epoch());
            out.writeInt(leads.node());
            out.writeLong(leads.logId());
        } else if (record instanceof Draining draining) {
            out.writeByte(DRAINING);
            out.writeInt(draining.node());
            out.writeBoolean(draining.draining());
        } else if (record instanceof Runs runs) {
            out.writeByte(RUNS);
            out.writeInt(runs.node());
            NodeReleases.write(runs.release(), out);
        } else if (record instanceof Upgraded upgraded) {
            out.writeByte(UPGRADED);
            out.writeInt(upgraded.level());
        } else if (record instanceof Listens listens) {
            out.writeByte(LISTENS);
            out.writeInt(listens.node());
            FieldCodec.writeTexts(out, listens.addresses());
        } else if (record instanceof NodeZone located) {
            out.writeByte(NODE_ZONE);
            out.writeInt(located.node());
            FieldCodec.writeText(out, located.zone());
        } else {
            writeMove(record, out);
        }
    }

    /** Writes the records about cluster formation and reassignment. */
    private static void writeMove(MetadataRecord metadataRecord, DataOutputStream out) throws IOException {
        if (metadataRecord instanceof Founded founded) {
            out.writeByte(FOUNDED);
            out.writeLong(founded.id());
        } else if (metadataRecord instanceof Leaving leaving) {
            out.writeByte(LEAVING);
            out.writeInt(leaving.node());
            out.writeBoolean(leaving.leaving());
        } else if (metadataRecord instanceof NodeLeft left) {
            out.writeByte(NODE_LEFT);
            out.writeInt(left.node());
        } else if (metadataRecord instanceof Placed placed) {
            out.writeByte(PLACED);
            out.writeInt(placed.partition());
            FieldCodec.writeNumbers(out, placed.replicas());
        } else if (metadataRecord instanceof Held held) {
            out.writeByte(HELD);
            out.writeInt(held.partition());
            held.copies().write(out);
        } else if (metadataRecord instanceof Rebalancing rebalancing) {
            out.writeByte(REBALANCING);
            out.writeBoolean(rebalancing.rebalancing());
        } else if (metadataRecord instanceof Recovered recovered) {
            out.writeByte(RECOVERED);
            out.writeLong(recovered.id());
        } else if (metadataRecord instanceof Grown grown) {
            out.writeByte(GROWN);
            out.writeInt(grown.counts().hashModulus());
            out.writeInt(grown.counts().active());
            out.writeInt(grown.counts().created());
        } else if (metadataRecord instanceof ReplicationFactor set) {
            out.writeByte(REPLICATION_FACTOR);
            out.writeInt(set.factor());
        } else if (metadataRecord instanceof LeaderZone preferred) {
            out.writeByte(LEADER_ZONE);
            FieldCodec.writeText(out, preferred.zone());
        }
    }

    /**
     * See {@link MetadataRecord#decode}.
     *
     * @throws IllegalArgumentException if it is none of this version
     */
    static MetadataRecord decode(ByteBuffer record) {
        return FieldCodec.read(record, MetadataRecordCodec::read);
    }

    private static MetadataRecord read(ByteBuffer in) {
        int type = in.get();
        return switch (type) {
            case NODE_CAME_WITHOUT_PEER_ADDRESS -> new NodeCame(in.getInt(), in.getLong(), FieldCodec.readText(in), "");
            case NODE_CAME -> new NodeCame(in.getInt(), in.getLong(), FieldCodec.readText(in), FieldCodec.readText(in));
            case NODE_WENT -> new NodeWent(in.getInt());
            case NOMINATED ->
                new Nominated(
                        FieldCodec.readList(in, each -> new Nomination(each.getInt(), each.getLong(), each.getInt())));
            case LEADS -> new Leads(in.getInt(), in.getLong(), in.getInt(), in.getLong());
            case DRAINING -> new Draining(in.getInt(), in.get() != 0);
            case FOUNDED -> new Founded(in.getLong());
            case LEAVING -> new Leaving(in.getInt(), in.get() != 0);
            case NODE_LEFT -> new NodeLeft(in.getInt());
            case PLACED -> new Placed(in.getInt(), FieldCodec.readNumbers(in));
            case HELD_WITHOUT_BEHIND -> new Held(in.getInt(), ActualReplicas.readWithoutBehind(in));
            case HELD -> new Held(in.getInt(), ActualReplicas.read(in));
            case REBALANCING -> new Rebalancing(in.get() != 0);
            case RECOVERED -> new Recovered(in.getLong());
            case RUNS -> new Runs(in.getInt(), NodeReleases.read(in));
            case UPGRADED -> new Upgraded(in.getInt());
            case LISTENS -> new Listens(in.getInt(), FieldCodec.readTexts(in));
            case GROWN -> new Grown(new PartitionCounts(in.getInt(), in.getInt(), in.getInt()));
            case REPLICATION_FACTOR -> new ReplicationFactor(in.getInt());
            case NODE_ZONE -> new NodeZone(in.getInt(), FieldCodec.readText(in));
            case LEADER_ZONE -> new LeaderZone(FieldCodec.readText(in));
            default ->
                throw new IllegalArgumentException(
                        "unknown metadata record type " + type + "; the log may have been written by a later release");
        };
    }
}

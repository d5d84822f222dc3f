package io.corduroy.broker.state;

import io.corduroy.broker.collection.CountMap;
import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.Feature;
import io.corduroy.broker.record.RecordFields;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.destination.Subscription;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.ObjLongConsumer;

/** What the next leader needs to know about dispatch: which client consumed from which subscription, and how the epoch ended. */
public final class DispatchHistory {
    private static final int FIRST_PRUNING = 16;

    private final PartitionState state;
    /** By client number. A client that attached at cluster level 1 has no entry and may have consumed from anything. */
    private final NumberMap<Registrations> byClient = new NumberMap<>();

    private boolean ending;

    private static final class Registrations {
        final CountMap subscriptions = new CountMap();
        /** The size at which deleted subscriptions are removed. */
        int pruneAt = FIRST_PRUNING;
    }

    DispatchHistory(PartitionState state) {
        this.state = state;
    }

    /** Whether, according to the log, a client may hold messages of a subscription. */
    public boolean mayHold(ClientState client, Subscription subscription) {
        Registrations known = byClient.get(client.number());
        return known == null || known.subscriptions.get(subscription.id()) > 0;
    }

    /** Whether the log records the subscriptions that a client consumes from. */
    public boolean isTracked(ClientState client) {
        return byClient.get(client.number()) != null;
    }

    /** How many subscriptions are recorded for a client, including deleted ones that are not pruned yet. */
    public int registrationCount(ClientState client) {
        Registrations known = byClient.get(client.number());
        return known == null ? 0 : known.subscriptions.size();
    }

    /** The ids of all subscriptions for which {@link #mayHold} is true, ascending. */
    public long[] subscriptionsOf(ClientState client) {
        Registrations known = byClient.get(client.number());
        return known == null ? state.subscriptions().sortedKeys() : existing(known);
    }

    /** Whether the leader of the current epoch has announced a shutdown or a leadership transfer. */
    public boolean isEpochEnding() {
        return ending;
    }

    void setEpochEnding(boolean value) {
        ending = value;
    }

    private long[] existing(Registrations known) {
        return Arrays.stream(known.subscriptions.sortedKeys())
                .filter(id -> state.subscriptions().get(id) != null)
                .toArray();
    }

    void onAttached(ClientState client) {
        if (Feature.DISPATCH_HISTORY.isAt(state.level())) {
            byClient.put(client.number(), new Registrations());
        }
    }

    void onDetached(ClientState client) {
        byClient.remove(client.number());
    }

    void applyRegistered(ByteBuffer record) {
        long subscription = Varints.get(record);
        Registrations known = byClient.get(Varints.get(record));
        if (known == null) {
            return;
        }
        known.subscriptions.put(subscription, 1);
        if (known.subscriptions.size() >= known.pruneAt) {
            for (long id : known.subscriptions.sortedKeys()) {
                if (state.subscriptions().get(id) == null) {
                    known.subscriptions.put(id, 0);
                }
            }
            known.pruneAt = FIRST_PRUNING + 2 * known.subscriptions.size();
        }
    }

    void applyUnregistered(ByteBuffer record) {
        long subscription = Varints.get(record);
        Registrations known = byClient.get(Varints.get(record));
        if (known != null) {
            known.subscriptions.put(subscription, 0);
        }
    }

    void applyMark(ByteBuffer record, ObjLongConsumer<LaneProgress> change) {
        Subscription subscription = state.subscriptions().get(Varints.get(record));
        int lane = RecordFields.lane(record);
        LaneProgress progress = subscription == null ? null : subscription.lane(lane);
        if (progress != null) {
            change.accept(progress, Varints.get(record));
        }
    }

    /** Writes nothing below cluster level 2. */
    void write(ItemWriter writer) {
        for (long client : byClient.sortedKeys()) {
            long[] ids = existing(registrations(client));
            for (int from = 0; from == 0 || from < ids.length; from += writer.elementsPerItem()) {
                int count = Math.min(writer.elementsPerItem(), ids.length - from);
                writer.begin(ItemType.REGISTRATIONS, Varints.MAX_BYTES * count);
                Varints.put(writer.out, client);
                Varints.put(writer.out, count);
                for (int i = 0; i < count; i++) {
                    Varints.put(writer.out, ids[from + i]);
                }
            }
        }
        if (ending) {
            writer.item(ItemType.EPOCH_ENDING);
        }
    }

    void readRegistrations(ByteBuffer in) {
        Registrations known = registrations(Varints.get(in));
        for (int left = Varints.getInt(in); left > 0; left--) {
            known.subscriptions.put(Varints.get(in), 1);
        }
    }

    private Registrations registrations(long client) {
        Registrations known = byClient.get(client);
        if (known == null) {
            known = new Registrations();
            byClient.put(client, known);
        }
        return known;
    }
}

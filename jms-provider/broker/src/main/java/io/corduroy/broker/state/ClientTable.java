package io.corduroy.broker.state;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.client.EarlyRegistrations;
import io.corduroy.broker.state.client.NumberAllocator;
import io.corduroy.broker.state.client.ProducerSequences;
import io.corduroy.broker.state.message.LaneStore;
import io.corduroy.protocol.value.ClientInstanceId;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The attached clients and the producers of their sessions. */
public final class ClientTable {
    /** A partition assigns fewer than 2^10 client numbers, and as many producer numbers, per millisecond. */
    private static final int TIME_SHIFT = 10;

    private static final long MIN_SKIP = 1L << 32;

    /** The logs of a split share their ID, so their numbers have the partition above the bits of the time. */
    private static final int PARTITION_SHIFT = 53;

    private final LaneStore lanes;
    final NumberAllocator clientNumbers = new NumberAllocator();
    public final NumberAllocator producerNumbers = new NumberAllocator();
    final EarlyRegistrations earlyRegistrations = new EarlyRegistrations(clientNumbers, producerNumbers);

    /** Separates the client and producer numbers before the latest restore from those after it; 0 if there was none. */
    public long restoreNumber;

    final NumberMap<ClientState> clients = new NumberMap<>();
    public final NumberMap<ProducerSequences> producers = new NumberMap<>();
    private final Map<ClientInstanceId, ClientState> clientsByInstance = new HashMap<>(); // for look-ups only

    ClientTable(LaneStore lanes) {
        this.lanes = lanes;
    }

    @Nullable
    ClientState client(ClientInstanceId instance) {
        return clientsByInstance.get(instance);
    }

    /** Includes early producers, whose transient messages are applied at once. */
    @Nullable
    ProducerSequences producer(long number) {
        ProducerSequences producer = producers.get(number);
        return producer != null ? producer : earlyRegistrations.producers.get(number);
    }

    /** @param predictable whether even a record without effect takes a number */
    void applyClientAttached(ByteBuffer record, DispatchHistory history, boolean predictable) {
        ClientInstanceId instance = new ClientInstanceId(record.getLong(), record.getLong());
        boolean resumable = Varints.get(record) != 0;
        String clientId = Varints.getString(record);
        boolean isNew = !clientsByInstance.containsKey(instance);
        long number = clientNumbers.onApplied(isNew || predictable);
        ClientState early = earlyRegistrations.onAttached(instance, number);
        if (isNew) {
            ClientState client = early != null ? early : new ClientState(number, instance, resumable, clientId);
            add(client);
            history.onAttached(client);
        }
    }

    /**
     * Skips the numbers that the lost end of the log may have used. That end may itself have begun with a restore of the
     * same backup, so the new numbers depend on the time, even if the clock is behind.
     */
    void onRestored(long timeMs) {
        restartAfter(restoreNumberAt(timeMs));
    }

    void onSplit(int partition) {
        restartAfter(restoreNumber + ((long) partition << PARTITION_SHIFT));
    }

    /** The partition that has assigned a number after a split; 0 for any other number. */
    public static int splitPartitionOf(long number) {
        return (int) (number >>> PARTITION_SHIFT);
    }

    private void restartAfter(long number) {
        restoreNumber = number;
        clientNumbers.restartAt(restoreNumber + 1);
        producerNumbers.restartAt(restoreNumber + 1);
    }

    public long restoreNumberAt(long timeMs) {
        long byTime = ((long) splitPartitionOf(restoreNumber) << PARTITION_SHIFT) + (timeMs << TIME_SHIFT);
        return Math.max(byTime, Math.max(clientNumbers.next, producerNumbers.next) + MIN_SKIP + byTime % MIN_SKIP);
    }

    boolean isFromBeforeRestore(long client) {
        return restoreNumber != 0 && client != 0 && (client <= restoreNumber || client >= clientNumbers.nextAppended());
    }

    /** Only a restore takes numbers that far: those of a new log begin below twice the minimum skip. */
    boolean isFromLaterRestore(long client) {
        return client >= clientNumbers.nextAppended() && client >= 4 * MIN_SKIP;
    }

    /** A log that reaches level 3 before its first client derives the first client number from its log ID. */
    void onLevel3(long logId) {
        if (clientNumbers.next == 1) {
            clientNumbers.next = firstClientOf(logId);
        }
    }

    private static long firstClientOf(long logId) {
        return MIN_SKIP + Math.floorMod(logId, MIN_SKIP);
    }

    void add(ClientState client) {
        clients.put(client.number(), client);
        clientsByInstance.put(client.instance(), client);
    }

    /** Removes a client. Its producers stay until {@link #removeProducers}, after its transactions have ended. */
    @Nullable
    ClientState remove(long number) {
        ClientState client = clients.remove(number);
        if (client != null) {
            clientsByInstance.remove(client.instance());
        }
        return client;
    }

    void applyProducerOpened(ByteBuffer record, boolean predictable) {
        long owner = Varints.get(record);
        ClientState client = clients.get(owner);
        int session = Varints.getInt(record);
        long previous = predictable && record.hasRemaining() ? Varints.get(record) : 0;
        boolean isNew = client != null && client.producersBySession.get(session) == null;
        long number = producerNumbers.onApplied(isNew || predictable);
        ProducerSequences early = earlyRegistrations.onOpened(owner, session, number);
        if (client != null && isNew) {
            add(
                    early != null
                            ? early
                            : new ProducerSequences(
                                    producerNumbers.reclaim(previous) ? previous : number, client, session));
        }
    }

    void add(ProducerSequences producer) {
        producers.put(producer.number(), producer);
        producer.client().producersBySession.put(producer.session(), producer);
    }

    void applySessionClosed(ByteBuffer record) {
        ClientState client = clients.get(Varints.get(record));
        int session = Varints.getInt(record);
        if (client == null) {
            return;
        }
        ProducerSequences producer = client.producersBySession.remove(session);
        if (producer != null) {
            remove(producer);
        }
        client.closeSession(session);
    }

    void removeProducers(ClientState client) {
        client.producersBySession.forEach(this::remove);
    }

    private void remove(ProducerSequences producer) {
        producers.remove(producer.number());
        lanes.largeMessages(false).dropOpen(producer.number());
        lanes.largeMessages(true).dropOpen(producer.number());
    }
}

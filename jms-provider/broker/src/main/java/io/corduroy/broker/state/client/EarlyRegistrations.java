package io.corduroy.broker.state.client;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.protocol.value.ClientInstanceId;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The clients and producers that the leader serves before their records are applied (decisions/0090). Applying adopts these
 * objects. Until then they are no part of the durable state.
 */
public final class EarlyRegistrations {

    private record Session(long client, int id) {}

    private final NumberAllocator clientNumbers;
    private final NumberAllocator producerNumbers;
    private final NumberMap<ClientState> clients = new NumberMap<>();
    public final NumberMap<ProducerSequences> producers = new NumberMap<>();

    /** Unapplied records by client instance or session. Only the first creates anything. For look-ups only. */
    private final Map<Object, Integer> unapplied = new HashMap<>();

    public EarlyRegistrations(NumberAllocator clientNumbers, NumberAllocator producerNumbers) {
        this.clientNumbers = clientNumbers;
        this.producerNumbers = producerNumbers;
    }

    /**
     * Call for each appended CLIENT_ATTACHED record.
     *
     * @param wanted whether to register it early; the applied state must not have the instance
     * @return the client that the record will create; null if the caller has to wait for it
     */
    public @Nullable ClientState onAttaching(
            ClientInstanceId instance, boolean resumable, String clientId, boolean wanted) {
        ClientState client = null;
        if (isFirst(instance) && wanted && clientNumbers.canAllocateEarly()) {
            client = new ClientState(clientNumbers.nextAppended(), instance, resumable, clientId);
            clients.put(client.number(), client);
        }
        clientNumbers.onAppended();
        return client;
    }

    /** The same for each PRODUCER_OPENED record. */
    public @Nullable ProducerSequences onOpening(ClientState client, int session, boolean wanted) {
        ProducerSequences producer = null;
        if (isFirst(new Session(client.number(), session)) && wanted && producerNumbers.canAllocateEarly()) {
            producer = new ProducerSequences(producerNumbers.nextAppended(), client, session);
            producers.put(producer.number(), producer);
            client.earlyBySession.put(session, producer);
        }
        producerNumbers.onAppended();
        return producer;
    }

    /** Whether the client's attachment is not applied yet. */
    public boolean contains(ClientState client) {
        return clients.get(client.number()) == client;
    }

    /** Whether an earlier leader may have registered this client number, and its record was never committed. */
    public boolean wasLost(long client) {
        return clientNumbers.isSkipped(client);
    }

    public @Nullable ClientState onAttached(ClientInstanceId instance, long number) {
        onApplied(instance);
        return clients.remove(number);
    }

    public @Nullable ProducerSequences onOpened(long client, int session, long number) {
        onApplied(new Session(client, session));
        ProducerSequences producer = producers.remove(number);
        if (producer != null) {
            producer.client().earlyBySession.remove(session);
        }
        return producer;
    }

    private boolean isFirst(Object subject) {
        return unapplied.merge(subject, 1, Integer::sum) == 1;
    }

    private void onApplied(Object subject) {
        unapplied.computeIfPresent(subject, (same, count) -> count == 1 ? null : count - 1);
    }
}

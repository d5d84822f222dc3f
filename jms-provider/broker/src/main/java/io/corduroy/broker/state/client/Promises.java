package io.corduroy.broker.state.client;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.protocol.ClientInstanceId;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The clients and producers that the leader serves before their records are applied (decisions/0090). Applying adopts these
 * objects. Until then they are no part of the durable state.
 */
public final class Promises {

    private record Session(long client, int id) {}

    private final Numbering clientNumbers;
    private final Numbering producerNumbers;
    private final NumberMap<Client> clients = new NumberMap<>();
    public final NumberMap<Producer> producers = new NumberMap<>();

    /** Unapplied records by client instance or session. Only the first creates anything. For look-ups only. */
    private final Map<Object, Integer> unapplied = new HashMap<>();

    public Promises(Numbering clientNumbers, Numbering producerNumbers) {
        this.clientNumbers = clientNumbers;
        this.producerNumbers = producerNumbers;
    }

    /**
     * Call for each appended CLIENT_ATTACHED record.
     *
     * @param wanted whether to promise; the applied state must not have the instance
     * @return the client that the record will create; null if the caller has to wait for it
     */
    public @Nullable Client onAttaching(ClientInstanceId instance, boolean resumable, String clientId, boolean wanted) {
        Client client = null;
        if (isFirst(instance) && wanted && clientNumbers.canPromise()) {
            client = new Client(clientNumbers.nextAppended(), instance, resumable, clientId);
            clients.put(client.number(), client);
        }
        clientNumbers.onAppended();
        return client;
    }

    /** The same for each PRODUCER_OPENED record. */
    public @Nullable Producer onOpening(Client client, int session, boolean wanted) {
        Producer producer = null;
        if (isFirst(new Session(client.number(), session)) && wanted && producerNumbers.canPromise()) {
            producer = new Producer(producerNumbers.nextAppended(), client, session);
            producers.put(producer.number(), producer);
            client.promisedBySession.put(session, producer);
        }
        producerNumbers.onAppended();
        return producer;
    }

    /** Whether the client's attachment is not applied yet. */
    public boolean contains(Client client) {
        return clients.get(client.number()) == client;
    }

    /** Whether an earlier leader may have promised this client number, and its record was never committed. */
    public boolean wasLost(long client) {
        return clientNumbers.isSkipped(client);
    }

    public @Nullable
    Client onAttached(ClientInstanceId instance, long number) {
        onApplied(instance);
        return clients.remove(number);
    }

    public @Nullable
    Producer onOpened(long client, int session, long number) {
        onApplied(new Session(client, session));
        Producer producer = producers.remove(number);
        if (producer != null) {
            producer.client().promisedBySession.remove(session);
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

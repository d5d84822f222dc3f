package io.corduroy.simulation.meaning;

import io.corduroy.broker.record.Feature;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.client.ProducerSequences;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.message.DuplicateDetection;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.simulation.world.Chance;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;

/** Generates the records of clients: sends of every kind, and the transactions around them. */
final class RandomSends {
    private static final ByteBuffer CHUNK = ByteBuffer.allocate(3);

    private final RandomRecords out;
    private final Chance chance;
    private int clients;

    RandomSends(RandomRecords out) {
        this.out = out;
        chance = out.chance;
    }

    void attach() {
        ClientInstanceId instance = new ClientInstanceId(-1, ++clients);
        out.add(out.writer.clientAttached(instance, chance.oneIn(2), chance.oneIn(2) ? "" : "client " + clients % 2));
        out.add(out.writer.clientOwner(instance, "user " + clients % 2));
        out.flush();
        out.add(out.writer.producerOpened(
                Objects.requireNonNull(out.state.client(instance)).number(), 1));
        out.flush();
    }

    void detach() {
        out.any(out.state.clients(), any -> true)
                .ifPresent(client -> out.add(out.writer.clientDetached(client.number())));
        out.flush();
        attach();
    }

    /** The messages of one call are alike, or differ in each feature that the call has. */
    void send(Destination destination) {
        ClientState client = out.any(out.state.clients(), any -> true).orElseThrow();
        ProducerSequences producer = Objects.requireNonNull(client.producer(1));
        long transaction = chance.oneIn(3) ? transactionOf(client) : 0;
        int oneIn = chance.pick(List.of(1, 2, 8));
        boolean expires = chance.oneIn(3);
        boolean delays = chance.oneIn(3);
        boolean named = chance.oneIn(4);
        boolean large = chance.oneIn(5);
        boolean skips = chance.oneIn(5);
        int priority = chance.oneIn(4) ? chance.between(0, 9) : 4;
        int count = out.count();
        int chunksOfFirst = large && chance.oneIn(4) ? count : 0;
        long sequence = producer.lastSequence() + 1; // beyond an unfinished body
        for (int i = 0; i < (chunksOfFirst > 0 ? 1 : count); i++) {
            sequence += skips && chance.oneIn(oneIn) ? 2 : 1;
            int chunks = chunksOfFirst > 0 ? chunksOfFirst : large && chance.oneIn(8) ? chance.between(1, 5) : 0;
            addChunks(producer, sequence, chunks);
            MessageFields fields = new MessageFields().property("colour", chance.between(0, 3));
            boolean hasId = named && chance.oneIn(oneIn);
            if (hasId) {
                fields.property(DuplicateDetection.PROPERTY, "id " + chance.between(0, 50 * count));
            }
            Send send = new Send(
                    1,
                    producer.number(),
                    sequence,
                    destination.id(),
                    transaction,
                    true,
                    false,
                    priority,
                    out.twins.nowMs,
                    expires && chance.oneIn(oneIn) ? chance.between(1, 20_000) : 0,
                    delays && chance.oneIn(oneIn) ? chance.between(1, 20_000) : 0,
                    named ? "group" : "",
                    chunks,
                    Origin.HERE,
                    MessageEncoder.encode(fields),
                    false);
            out.add(out.writer.messageHead(send, transaction, false, hasId, out.twins.nowMs), send.message());
        }
        if (large && chance.oneIn(2)) {
            addChunks(producer, sequence + 1, chance.between(1, 3));
        }
    }

    private void addChunks(ProducerSequences producer, long sequence, int count) {
        for (int chunk = 0; chunk < count; chunk++) {
            out.add(out.writer.chunkHead(producer.number(), sequence, chunk), CHUNK);
        }
    }

    /** A transaction of the client that is not prepared, which may have to begin. */
    long transactionOf(ClientState client) {
        return out.any(out.state.transactions(), each -> each.client() == client && each.prepared() == null)
                .map(Transaction::id)
                .orElseGet(() -> {
                    long id = out.state.nextTransaction();
                    out.add(out.writer.transactionBegun(id, client.number(), 1, id));
                    out.flush();
                    return id;
                });
    }

    void advanceTransaction() {
        out.any(out.state.transactions(), any -> true).ifPresent(transaction -> {
            long id = transaction.id();
            BranchId branch = new BranchId(1, new byte[] {(byte) id, (byte) (id >> 8)}, new byte[0]);
            if (transaction.prepared() == null && chance.oneIn(2)) {
                prepare(id, branch);
            } else if (transaction.prepared() != null && transaction.prepared().branch() != null) {
                out.add(out.writer.branchDecided(BranchState.decided(!chance.oneIn(4), chance.oneIn(3)), 0, branch));
            } else {
                out.add(chance.oneIn(4) ? out.writer.transactionAborted(id) : out.writer.transactionCommitted(id));
            }
        });
    }

    private void prepare(long id, BranchId branch) {
        if (chance.oneIn(2)) {
            boolean decides = chance.oneIn(2);
            out.add(out.writer.transactionPrepared(id, decides ? 0 : 2, decides ? List.of(2, 3) : List.of()));
        } else if (out.allows(Feature.PARTLY_PREPARED_BRANCHES) && chance.oneIn(3)) {
            out.add(out.writer.branchPartlyPrepared(id, out.twins.nowMs, List.of(2), branch));
        } else {
            out.add(out.writer.branchPrepared(id, out.twins.nowMs, List.of(), branch));
        }
    }

    /** Some delayed messages become due. */
    void releaseDue() {
        out.add(out.writer.due(out.twins.nowMs + chance.between(0, 20_000), chance.pick(List.of(1, 10, 10_000))));
    }
}

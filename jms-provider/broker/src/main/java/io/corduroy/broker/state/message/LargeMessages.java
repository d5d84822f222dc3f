package io.corduroy.broker.state.message;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.index.LaneEntry;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.log.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The large messages of one log, including incomplete ones.
 *
 * <p>A producer has at most one open body. Its closing send binds the chunks to the address of the message record. They
 * then stay live while a lane entry, a send of an undecided transaction or a delayed message references that record. A
 * message that moves to another queue keeps its record, and so its chunks.
 */
public final class LargeMessages {
    /** The producer number under which the chunks of a copied dead letter wait for their message. */
    private static final long COPIER = Long.MAX_VALUE;

    private final LiveRecordCounter liveness;
    private final NumberMap<LargeMessage> openByProducer = new NumberMap<>();
    private final NumberMap<NumberMap<LargeMessage>> all = new NumberMap<>();
    // For look-ups only, never iterated.
    private final Map<Address, Reference> byAddress = new HashMap<>();

    /** The address of a message record. */
    public record Address(long position, int recordIndex) {}

    /** The references to one address of a large message's record. */
    public static final class Reference {
        public final Address address;
        final LargeMessage message;
        public final List<LaneEntry> entries = new ArrayList<>(1);
        /** Sends of transactions and scheduled messages. */
        public int others;

        Reference(Address address, LargeMessage message) {
            this.address = address;
            this.message = message;
        }

        private boolean isUnused() {
            return others == 0 && entries.isEmpty();
        }
    }

    LargeMessages(LiveRecordCounter liveness) {
        this.liveness = liveness;
    }

    // Chunks

    /**
     * Adds a chunk. The first chunk of a later send drops the producer's open body; a repeated chunk is ignored.
     *
     * @return whether it was the next chunk
     */
    public boolean add(long producer, long sequence, int chunk, int lengthBytes, long position, int recordIndex) {
        LargeMessage open = openByProducer.get(producer);
        if (open == null || open.sequence() < sequence) {
            if (chunk != 0) {
                return false; // the others were dropped meanwhile
            }
            dropOpen(producer);
            open = new LargeMessage(producer, sequence);
            openByProducer.put(producer, open);
            put(open);
        }
        if (open.sequence() != sequence || open.chunks() != chunk) {
            return false;
        }
        open.add(position, recordIndex, lengthBytes);
        liveness.addLive(position);
        return true;
    }

    private void put(LargeMessage message) {
        NumberMap<LargeMessage> ofProducer = all.get(message.producer());
        if (ofProducer == null) {
            ofProducer = new NumberMap<>();
            all.put(message.producer(), ofProducer);
        }
        ofProducer.put(message.sequence(), message);
    }

    /** The body that a producer has begun and not finished, null if there is none. */
    public @Nullable LargeMessage open(long producer) {
        return openByProducer.get(producer);
    }

    /** Drops the producer's open body. */
    public void dropOpen(long producer) {
        LargeMessage open = openByProducer.remove(producer);
        if (open != null) {
            forget(open);
        }
    }

    /** Drops the producer's open body if it belongs to the given send. */
    public void dropOpen(long producer, long sequence) {
        LargeMessage open = openByProducer.get(producer);
        if (open != null && open.sequence() == sequence) {
            dropOpen(producer);
        }
    }

    private void forget(LargeMessage message) {
        for (int i = 0; i < message.chunks(); i++) {
            liveness.removeLive(message.positionOf(i));
        }
        NumberMap<LargeMessage> ofProducer = all.get(message.producer());
        if (ofProducer != null) {
            ofProducer.remove(message.sequence());
            if (ofProducer.isEmpty()) {
                all.remove(message.producer());
            }
        }
    }

    // Messages

    /**
     * Binds the chunks of an applied send to its record, and drops an unfinished earlier body. Call {@link #settle}
     * after adding all references to the record.
     *
     * @param chunks the chunk count, 0 for an ordinary message
     * @throws IllegalStateException if chunks are missing
     */
    public void bind(long producer, long sequence, int chunks, long position, int recordIndex) {
        LargeMessage open = openByProducer.get(producer);
        if (open != null && open.sequence() < sequence) {
            dropOpen(producer);
        }
        if (chunks == 0) {
            return;
        }
        if (open == null || open.sequence() != sequence || open.chunks() != chunks) {
            throw new IllegalStateException("send " + sequence + " of producer " + producer + " has " + chunks
                    + " chunks, found " + (open == null || open.sequence() != sequence ? 0 : open.chunks()));
        }
        openByProducer.remove(producer);
        open.open = false;
        refer(new Address(position, recordIndex), open);
    }

    /** Releases the chunks of an applied send if nothing references its record. */
    public void settle(long position, int recordIndex) {
        Reference reference = find(position, recordIndex);
        if (reference != null) {
            removeIfUnused(reference);
        }
    }

    private Reference refer(Address address, LargeMessage message) {
        Reference reference = byAddress.get(address);
        if (reference == null) {
            reference = new Reference(address, message);
            byAddress.put(address, reference);
            message.references.add(reference);
        }
        return reference;
    }

    private void removeIfUnused(Reference reference) {
        if (reference.isUnused()) {
            byAddress.remove(reference.address);
            reference.message.references.remove(reference);
            if (reference.message.references.isEmpty()) {
                forget(reference.message);
            }
        }
    }

    private @Nullable Reference find(long position, int recordIndex) {
        return byAddress.isEmpty() ? null : byAddress.get(new Address(position, recordIndex));
    }

    /** Whether a record is that of a large message. */
    boolean isAt(long position, int recordIndex) {
        return find(position, recordIndex) != null;
    }

    /** The total length of a record's chunks; 0 for an ordinary message. */
    public long bodyBytesAt(long position, int recordIndex) {
        Reference reference = find(position, recordIndex);
        return reference == null ? 0 : reference.message.bodyBytes();
    }

    /** What a message counts for in size limits: its record, without a relocation's head, and its chunks. */
    public long lengthOf(RecordBatch batch, long position, int recordIndex) {
        ByteBuffer record = batch.record(recordIndex);
        RelocatedRecord.skipHead(record);
        return record.remaining() + bodyBytesAt(position, recordIndex);
    }

    /** Adds the reference of a pending send or delayed message; ignores ordinary records. */
    void onHeld(long position, int recordIndex) {
        Reference reference = find(position, recordIndex);
        if (reference != null) {
            reference.others++;
        }
    }

    /** Reverses {@link #onHeld}. */
    void onReleased(long position, int recordIndex) {
        Reference reference = find(position, recordIndex);
        if (reference != null) {
            reference.others--;
            removeIfUnused(reference);
        }
    }

    /** Adds the reference of a lane entry; ignores ordinary records. */
    void onEntry(long position, int recordIndex, int destination, int lane, long sequence) {
        Reference reference = find(position, recordIndex);
        if (reference != null) {
            reference.entries.add(new LaneEntry(destination, lane, sequence));
        }
    }

    /** Reverses {@link #onEntry}. */
    void onEntryGone(long position, int recordIndex, int destination, int lane, long sequence) {
        Reference reference = find(position, recordIndex);
        if (reference != null) {
            reference.entries.remove(new LaneEntry(destination, lane, sequence));
            removeIfUnused(reference);
        }
    }

    /** Like {@link #onEntryGone} for every entry of a lane. */
    void onLaneGone(int destination, int lane) {
        List<Reference> references = new ArrayList<>();
        all.forEach(ofProducer -> ofProducer.forEach(message -> references.addAll(message.references)));
        for (Reference each : references) {
            if (each.entries.removeIf(entry -> entry.destination() == destination && entry.lane() == lane)) {
                removeIfUnused(each);
            }
        }
    }

    /** Moves the reference of a pending send or delayed message to the relocated record. */
    void onRelocated(long oldPosition, int oldRecordIndex, long position, int recordIndex) {
        Reference reference = find(oldPosition, oldRecordIndex);
        if (reference != null) {
            refer(new Address(position, recordIndex), reference.message).others++;
            onReleased(oldPosition, oldRecordIndex);
        }
    }

    /** Moves the reference of a lane entry to the relocated record. */
    void onEntryRelocated(
            long oldPosition,
            int oldRecordIndex,
            long position,
            int recordIndex,
            int destination,
            int lane,
            long sequence) {
        Reference reference = find(oldPosition, oldRecordIndex);
        if (reference != null) {
            refer(new Address(position, recordIndex), reference.message)
                    .entries
                    .add(new LaneEntry(destination, lane, sequence));
            onEntryGone(oldPosition, oldRecordIndex, destination, lane, sequence);
        }
    }

    // Dead letters copied from the durable log

    public void addCopied(int chunk, int lengthBytes, long position, int recordIndex) {
        add(COPIER, 0, chunk, lengthBytes, position, recordIndex);
    }

    /** Binds the copied chunks, if any, to a record. Dead letters of the same message share one body. */
    public void bindCopied(long producer, long sequence, long position, int recordIndex) {
        LargeMessage copied = open(COPIER);
        if (copied == null) {
            return;
        }
        LargeMessage body = of(producer, sequence);
        if (body == null) {
            body = new LargeMessage(producer, sequence);
            for (int i = 0; i < copied.chunks(); i++) {
                body.add(copied.positionOf(i), copied.recordIndexOf(i), 0);
                liveness.addLive(copied.positionOf(i));
            }
            body.restoreLength(copied.bodyBytes());
            body.open = false;
            put(body);
        }
        refer(new Address(position, recordIndex), body);
        dropOpen(COPIER);
    }

    // Queries

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /**
     * The large message of a lane entry. Null for an ordinary message, or for a released entry, whose address in the
     * lane may be that of another entry.
     */
    public @Nullable LargeMessage of(long position, int recordIndex, int destination, int lane, long sequence) {
        Reference reference = find(position, recordIndex);
        return reference == null || !reference.entries.contains(new LaneEntry(destination, lane, sequence))
                ? null
                : reference.message;
    }

    /** The message whose record is at an address; null for an ordinary record. */
    public @Nullable LargeMessage at(long position, int recordIndex) {
        Reference reference = find(position, recordIndex);
        return reference == null ? null : reference.message;
    }

    /** The message of a send, finished or not; null if there is none. */
    public @Nullable LargeMessage of(long producer, long sequence) {
        NumberMap<LargeMessage> ofProducer = all.get(producer);
        return ofProducer == null ? null : ofProducer.get(sequence);
    }

    /** Visits all of them, finished or not. */
    public void forEach(Consumer<LargeMessage> visitor) {
        all.forEach(ofProducer -> ofProducer.forEach(visitor));
    }

    public void forEachPosition(LongConsumer visitor) {
        forEach(message -> {
            for (int i = 0; i < message.chunks(); i++) {
                visitor.accept(message.positionOf(i));
            }
        });
    }

    // Relocating chunks

    public long positionOf(long producer, long sequence, int chunk) {
        LargeMessage message = of(producer, sequence);
        return message == null || chunk >= message.chunks() ? Lane.NONE : message.positionOf(chunk);
    }

    public void relocate(long producer, long sequence, int chunk, long position, int recordIndex) {
        LargeMessage message = of(producer, sequence);
        if (message == null || chunk >= message.chunks()) {
            return;
        }
        long old = message.positionOf(chunk);
        liveness.addLive(position);
        message.setAddress(chunk, position, recordIndex);
        liveness.removeLive(old);
    }

    // Restoring

    public void restore(LargeMessage message) {
        put(message);
        if (message.open) {
            openByProducer.put(message.producer(), message);
        }
    }

    public Reference restore(LargeMessage message, long position, int recordIndex) {
        return refer(new Address(position, recordIndex), message);
    }

    // Checking

    /**
     * Checks the invariants that hold between batches.
     *
     * @throws IllegalStateException if one is violated
     */
    public void assertInvariants() {
        forEach(message -> {
            if (message.open != (openByProducer.get(message.producer()) == message)
                    || message.open != message.references.isEmpty()) {
                throw new IllegalStateException("send " + message.sequence() + " of producer " + message.producer()
                        + " with " + message.chunks() + " chunks has " + message.references.size()
                        + " references and is "
                        + (message.open ? "open" : "finished"));
            }
        });
    }
}

package io.corduroy.broker.send;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.limit.MemoryLimits;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.port.PartitionSettings;
import io.corduroy.broker.state.client.ProducerSequences;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.frame.ClientFrame.SendChunk;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Receives the chunks of large messages: appends them in order, detects retries, confirms them and drops abandoned
 * bodies. A producer sends one body at a time. Once a body is rejected, all its later chunks are too.
 */
public final class LargeSends {
    /** Minimum size of every chunk but the last, which bounds the number of chunks. */
    public static final int MIN_CHUNK_BYTES = 4 << 10;

    private final int partition;
    private final PartitionSettings config;
    private final Journal journal;
    private final AttachedClients clients;
    private final MemoryLimits limits;
    private final List<ProducerProgress> toConfirm = new ArrayList<>();

    LargeSends(int partition, PartitionSettings config, Journal journal, AttachedClients clients, MemoryLimits limits) {
        this.limits = limits;
        this.partition = partition;
        this.config = config;
        this.journal = journal;
        this.clients = clients;
    }

    void onChunk(AttachedClient client, ProducerProgress progress, SendChunk command) {
        if (progress.refusalOf(command.sequence()) != null) {
            reject(client, command, new SendRefusal(ErrorCode.INVALID_ARGUMENT, "an earlier chunk was refused"));
            return;
        }
        if (command.sequence() <= progress.highestDecided) {
            onChunkOfDecided(client, progress, command);
            return;
        }
        PartialBody body = progress.openBody;
        if (body != null && body.sequence < command.sequence()) {
            drop(progress);
            body = null;
        }
        SendRefusal refusal = refusal(client, body, command);
        if (refusal != null) {
            refuse(progress, command.sequence(), refusal.code());
            reject(client, command, refusal);
        } else if (body != null && command.chunk() < body.chunks) {
            journal.whenApplied(() -> confirm(progress, command.sequence(), command.chunk()));
        } else {
            append(progress, body, command);
        }
    }

    /** Handles a resent chunk whose message was already stored, rejected or lost in a restart. */
    private void onChunkOfDecided(AttachedClient client, ProducerProgress progress, SendChunk command) {
        boolean lost = command.sequence() <= progress.durableBefore && !progress.producer.has(command.sequence());
        if (lost) {
            reject(
                    client,
                    command,
                    new SendRefusal(
                            ErrorCode.RESOURCE_EXHAUSTED, "the preceding chunks were lost in a broker restart"));
        } else {
            journal.whenApplied(() -> confirm(progress, command.sequence(), command.chunk()));
        }
    }

    private @Nullable SendRefusal refusal(AttachedClient client, @Nullable PartialBody body, SendChunk command) {
        int length = command.bytes().remaining();
        int next = body == null ? 0 : body.chunks;
        long before = body == null ? 0 : body.bytes;
        if (journal.isFull(command.persistent() ? LogKind.DURABLE : LogKind.TRANSIENT)) {
            return SendChecks.DISK_FULL;
        }
        if (body != null && (body.sequence != command.sequence() || body.persistent != command.persistent())) {
            return new SendRefusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "chunk " + command.chunk() + " of send " + command.sequence() + " arrived while send "
                            + body.sequence + " is in progress" + (body.persistent ? ", which is persistent" : ""));
        }
        if (command.chunk() > next || command.chunk() < 0) {
            return new SendRefusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "chunk " + command.chunk() + " of send " + command.sequence() + " arrived, expected chunk " + next);
        }
        if (command.chunk() < next) {
            return null; // a retry
        }
        if (length == 0 || length > config.maxMessageBytes()) {
            return new SendRefusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "a chunk has " + length + " bytes, allowed are 1 to " + config.maxMessageBytes());
        }
        if (body != null && body.lastChunkBytes < MIN_CHUNK_BYTES) {
            return new SendRefusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "chunk " + (next - 1) + " has " + body.lastChunkBytes + " bytes; only the last may have fewer than "
                            + MIN_CHUNK_BYTES);
        }
        // A forwarded body was accepted once; rejecting it under a lower limit would block its outbox.
        if (before + length > config.maxBodyBytes() && !client.instance.isInternal()) {
            return new SendRefusal(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "the body has more than " + before + " bytes, the limit is " + config.maxBodyBytes());
        }
        String noMemory = client.instance.isInternal() ? null : limits.admitChunk(command.chunk());
        return noMemory == null ? null : new SendRefusal(ErrorCode.RESOURCE_EXHAUSTED, noMemory);
    }

    private void append(ProducerProgress progress, @Nullable PartialBody begun, SendChunk command) {
        journal.appendChunk(command);
        PartialBody body = begun == null ? new PartialBody(command.sequence(), command.persistent()) : begun;
        progress.openBody = body;
        body.chunks++;
        body.bytes += command.bytes().remaining();
        body.lastChunkBytes = command.bytes().remaining();
    }

    private void reject(AttachedClient client, SendChunk command, SendRefusal refusal) {
        client.link.send(new ServerFrame.SendRejected(
                partition, command.producer(), command.sequence(), refusal.code(), refusal.text()));
    }

    /** Drops an unfinished body that precedes this send. */
    void onSend(ProducerProgress progress, Send send) {
        if (progress.openBody != null && progress.openBody.sequence < send.sequence()) {
            drop(progress);
        }
    }

    /** Why the received chunks do not form the message; null if they do. */
    @Nullable
    String missing(ProducerProgress progress, Send send) {
        PartialBody body = progress.openBody;
        if (progress.refusalOf(send.sequence()) != null) {
            return "a chunk of the message was rejected";
        }
        int there = body == null || body.sequence != send.sequence() ? 0 : body.chunks;
        if (there != send.chunks()) {
            return "the message has " + send.chunks() + " chunks, " + there + " of them arrived; send it again";
        }
        return body == null || body.persistent == send.persistent()
                ? null
                : "the message and its chunks differ in their delivery mode";
    }

    /** The size of a message, including its chunks. */
    int bytesOf(ProducerProgress progress, Send send) {
        PartialBody body = progress.openBody;
        long before = send.chunks() == 0 || body == null || body.sequence != send.sequence() ? 0 : body.bytes;
        return (int) Math.min(Integer.MAX_VALUE, before + send.message().remaining());
    }

    /** The accepted message now owns its chunks. */
    void onAccepted(ProducerProgress progress, Send send) {
        if (send.chunks() > 0) {
            progress.openBody = null;
        }
    }

    /** Rejects a message and drops its chunks. */
    void refuse(ProducerProgress progress, long sequence, ErrorCode why) {
        progress.refuse(sequence, why);
        if (progress.openBody != null && progress.openBody.sequence == sequence) {
            drop(progress);
        }
    }

    /** Drops the producer's unfinished body. */
    void drop(ProducerProgress progress) {
        PartialBody body = progress.openBody;
        progress.openBody = null;
        if (body != null && body.chunks > 0) {
            journal.appendChunksDropped(body.persistent, progress.producer.number(), body.sequence);
        }
    }

    // Confirming

    void onApplied(ProducerProgress progress, long sequence, int chunk) {
        confirm(progress, sequence, chunk);
    }

    private void confirm(ProducerProgress progress, long sequence, int chunk) {
        if (progress.chunkToConfirm >= 0 && progress.chunkSequence != sequence) {
            send(progress);
        } else if (progress.chunkToConfirm < 0) {
            toConfirm.add(progress);
        }
        progress.chunkSequence = sequence;
        progress.chunkToConfirm = Math.max(progress.chunkToConfirm, chunk);
    }

    private void send(ProducerProgress progress) {
        ProducerSequences producer = progress.producer;
        AttachedClient client = clients.find(producer.client().instance());
        if (client != null) {
            client.link.send(new ServerFrame.ChunkConfirmed(
                    partition, producer.number(), progress.chunkSequence, progress.chunkToConfirm));
        }
        progress.chunkToConfirm = -1;
    }

    void flushConfirmations() {
        for (int i = 0; i < toConfirm.size(); i++) {
            send(toConfirm.get(i));
        }
        toConfirm.clear();
    }

    void dropConfirmations() {
        toConfirm.clear();
    }
}

package io.corduroy.client.engine;

import io.corduroy.protocol.frame.ClientFrame.SendChunk;

/** An unconfirmed chunk of a large message. */
final class PendingChunk extends OutgoingSend {

    /** Without the producer number, which may change before a resend. */
    final SendChunk chunk;

    private final Completion<Nothing> completion;

    PendingChunk(SendChunk chunk, Completion<Nothing> completion) {
        this.chunk = chunk;
        this.completion = completion;
    }

    @Override
    public long sequence() {
        return chunk.sequence();
    }

    @Override
    public boolean isTransient() {
        return !chunk.persistent();
    }

    @Override
    public void complete(ProducerIdentity identity) {
        if (failure != null) {
            completion.onFailed(failure);
        } else {
            completion.onDone(Nothing.NOTHING);
        }
    }

    @Override
    public SendChunk frame(long producer) {
        return new SendChunk(chunk.partition(), producer, sequence(), chunk.chunk(), chunk.persistent(), chunk.bytes());
    }

    @Override
    public String describe() {
        return "chunk " + chunk.chunk() + " of a large message";
    }
}

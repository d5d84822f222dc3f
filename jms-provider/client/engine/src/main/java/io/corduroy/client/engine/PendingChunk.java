package io.corduroy.client.engine;

import io.corduroy.protocol.frame.ClientFrame.SendPiece;

/** An unconfirmed chunk of a large message. */
final class PendingChunk extends Outgoing {

    /** Without the producer number, which may change before a resend. */
    final SendPiece chunk;

    private final Completion<Nothing> completion;

    PendingChunk(SendPiece chunk, Completion<Nothing> completion) {
        this.chunk = chunk;
        this.completion = completion;
    }

    @Override
    public long sequence() {
        return chunk.sequence();
    }

    @Override
    public int bytes() {
        return chunk.bytes().remaining();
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
    public SendPiece frame(long producer) {
        return new SendPiece(chunk.partition(), producer, sequence(), chunk.piece(), chunk.persistent(), chunk.bytes());
    }

    @Override
    public String describe() {
        return "chunk " + chunk.piece() + " of a large message";
    }
}

package io.corduroy.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * An immutable snapshot of the owner's state, written on the background thread.
 *
 * <p>It is a sequence of entries that are opaque to the log. {@link OpenedLog#restore} returns them in the same order.
 */
@FunctionalInterface
public interface CheckpointState {

    /** Receives the entries of a state. */
    @FunctionalInterface
    interface Sink {
        /**
         * Writes the next entry.
         *
         * @param entry up to {@link CheckpointTask#MAX_ENTRY_BYTES} bytes, which are copied; its position is unchanged
         */
        void write(ByteBuffer entry) throws IOException;

        /**
         * Writes a kept entry: the owner reads it on demand, and {@link OpenedLog#restore} skips it.
         *
         * @return its location, valid once the checkpoint has succeeded
         */
        default KeptEntry keep(ByteBuffer entry) throws IOException {
            throw new IllegalStateException("only a checkpoint keeps entries; write the state as a whole");
        }

        /**
         * Copies a kept entry from an older checkpoint, so that the older file can be deleted.
         *
         * @return its new location, valid once the checkpoint has succeeded
         */
        default KeptEntry keep(KeptEntry older) throws IOException {
            throw new IllegalStateException("only a checkpoint keeps entries; write the state as a whole");
        }
    }

    /** Generations of the older checkpoints whose kept entries this state refers to. Recovery needs their files. */
    default List<Long> references() {
        return List.of();
    }

    /** Writes all entries, in order. */
    void writeTo(Sink sink) throws IOException;
}

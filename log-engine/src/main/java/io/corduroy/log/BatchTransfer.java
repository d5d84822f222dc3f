package io.corduroy.log;

import java.nio.ByteBuffer;

/** Takes batches from a file without caching them or copying them to the heap. Called on a reader thread. */
public interface BatchTransfer {

    /** The position of the next batch to read; negative if there is none. */
    long nextPosition();

    /** An upper bound of the length of that batch's records, with their length prefixes. */
    int nextBytes();

    /**
     * Takes that batch, whose checksum is right. Returns false to stop.
     *
     * @param records each after its length as a varint; valid during the call
     */
    boolean accept(int recordCount, ByteBuffer records);
}

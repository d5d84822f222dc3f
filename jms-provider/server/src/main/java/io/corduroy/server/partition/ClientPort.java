package io.corduroy.server.partition;

import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;

/** The response channel from a partition to an attached client; each Attach creates a new one. Thread-safe and non-blocking. */
public interface ClientPort {

    /** Queues a frame; dropped when the client is gone. */
    void send(ServerFrame frame);

    /** Whether the client accepts more frames. After false, the partition is notified when that changes. */
    boolean isWritable();

    /** Whether there is memory for a message or a chunk. If not, the link is reported as writable when it is time to ask again. */
    default boolean hasRoomFor(int bytes, boolean chunk) {
        return true;
    }

    /** Stops reading the client's commands; several partitions may pause the same client. */
    void pauseReading(int partition);

    /** Undoes {@link #pauseReading}. */
    void resumeReading(int partition);

    /**
     * Detaches the client with an error. After a transient error it attaches again, here or elsewhere, and its other
     * partitions are unaffected; an error that the client caused closes its link.
     */
    void refuse(ErrorCode code, String reason);

    /** The partition has executed and responded to everything before the client's {@code Bye}. */
    void onFarewell(int partition);
}

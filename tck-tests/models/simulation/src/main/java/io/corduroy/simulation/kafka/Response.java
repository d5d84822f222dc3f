package io.corduroy.simulation.kafka;

import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;

/**
 * What became of a request.
 *
 * @param frame empty if the client timed out, or lost its connection or the leader
 * @param epoch of the leader that responded
 */
record Response(Optional<ServerFrame> frame, long epoch) {

    static final Response LOST = new Response(Optional.empty(), -1);

    /** The errors that Kafka's clients retry. */
    private static final Set<ErrorCode> RETRIABLE = Set.of(
            ErrorCode.NOT_LEADER, ErrorCode.PARTITION_FAILED, ErrorCode.SHUTTING_DOWN, ErrorCode.RESOURCE_EXHAUSTED);

    /** A frame's payload is valid only during its callback. */
    static ByteBuffer copy(ByteBuffer payload) {
        return ByteBuffer.allocate(payload.remaining()).put(payload.duplicate()).flip();
    }

    <T> Optional<T> as(Class<T> type) {
        return frame.filter(type::isInstance).map(type::cast);
    }

    boolean failedWith(ErrorCode code) {
        return as(ServerFrame.Failed.class)
                .filter(failed -> failed.code() == code)
                .isPresent();
    }

    boolean isRetriable() {
        return frame.isEmpty()
                || as(ServerFrame.Failed.class)
                        .filter(failed -> RETRIABLE.contains(failed.code()))
                        .isPresent();
    }
}

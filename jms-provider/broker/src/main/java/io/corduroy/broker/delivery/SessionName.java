package io.corduroy.broker.delivery;

import io.corduroy.protocol.value.ClientInstanceId;
import java.util.stream.Stream;

/**
 * The permanent identity of a client's session. A session processes messages serially, so any of its consumers may
 * follow a message that another has seen.
 */
public record SessionName(ClientInstanceId client, int number) implements MessageHolder {
    /** A hash that stands for the session in the log; never 0. It is stored, so the function must not change. */
    long fingerprint() {
        long hash = mix(mix(mix(client.high()) + client.low()) + number);
        return hash == 0 ? 1 : hash;
    }

    private static long mix(long value) {
        long product = value * 0x9E37_79B9_7F4A_7C15L;
        return product ^ (product >>> 32);
    }

    @Override
    public boolean isFollowedBy(Consumer consumer) {
        return equals(consumer.sessionName());
    }

    @Override
    public Stream<SessionName> sessions() {
        return Stream.of(this);
    }
}

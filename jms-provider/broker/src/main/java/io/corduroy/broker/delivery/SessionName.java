package io.corduroy.broker.delivery;

import io.corduroy.protocol.ClientInstanceId;

/**
 * The permanent identity of a client's session. A session processes messages serially, so any of its consumers may
 * follow a message that another has seen.
 */
public record SessionName(ClientInstanceId client, int number) implements Holder {
    @Override
    public boolean isFollowedBy(Consumer consumer) {
        return equals(consumer.sessionName());
    }
}

package io.corduroy.server.listener;

import java.util.concurrent.CompletionStage;

/** A value of {@link ListenerContext#shared} that has work to do before its node stops. */
public interface OrderlyStop {
    /** Called once, while the partitions still serve. The node waits for the result, but not for long. */
    CompletionStage<?> stop();

    /** Called periodically. When the node becomes drained, it asks its clients to reconnect to the other nodes. */
    void setDrained(boolean drained);
}

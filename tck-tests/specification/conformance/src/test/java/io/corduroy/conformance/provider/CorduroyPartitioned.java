package io.corduroy.conformance.provider;

import java.io.IOException;
import java.util.Map;

/**
 * Corduroy over TCP with three partitions, where every queue is partitioned. It is not a default provider, because some
 * tests rely on what the specification leaves open, such as the order of messages from several sessions.
 */
public final class CorduroyPartitioned extends CorduroyOverTcp {

    /** Starts it on a free port of the loopback interface. */
    public CorduroyPartitioned() throws IOException {
        super(Map.of("node.id", "4", "node.partitions", "3", "destinations.defaults.partitions", "3"));
    }

    @Override
    public String toString() {
        return "spread";
    }
}

package io.corduroy.broker.port;

import java.nio.ByteBuffer;
import java.util.Optional;

/** What the parts of a partition read from its replica. {@code Replication} documents the methods. */
public interface ReplicaView {

    long commitPosition();

    Optional<ByteBuffer> history(long appliedPosition, long firstPosition);

    int level();
}

package io.corduroy.broker.port;

import java.util.Optional;
import java.nio.ByteBuffer;

/** What the parts of a partition read from its replica. {@code Replication} documents the methods. */
public interface ReplicaView {

long commitPosition();

Optional<ByteBuffer> history(long appliedPosition, long firstPosition);

int level();
}

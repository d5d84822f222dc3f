package io.corduroy.broker;

import io.corduroy.log.PartitionLog;
import io.corduroy.log.RecordBatch;
import java.io.IOException;
import java.util.Objects;
import java.util.Random;

/** Replaces a leader by a replica that has everything committed, and a random part of the rest. */
final class Failover {
    private Failover() {}

    static TestPartition from(TestPartition leader, Random random) {
        TestPartition next = TestPartition.following(random.nextLong());
        next.nowMs = leader.nowMs;
        next.checking = leader.checking;
        leader.log.sealForRead();
        while (next.log.endPosition() < leader.log.appliedPosition()
                || (next.log.endPosition() < leader.log.endPosition() && random.nextInt(3) > 0)) {
            next.log.appendCopy(batchAt(leader.log, next.log.endPosition()));
        }
        next.copy(next); // commits what it has
        next.lead();
        return next;
    }

    private static RecordBatch batchAt(PartitionLog log, long position) {
        if (!log.reader().isCached(position)) {
            try {
                log.reader().onRead(log.reader().read(position, 1 << 20).run());
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }
        return Objects.requireNonNull(log.reader().cached(position));
    }
}

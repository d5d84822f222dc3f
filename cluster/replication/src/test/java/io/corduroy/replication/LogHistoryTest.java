package io.corduroy.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.Durability;
import io.corduroy.log.LogConfig;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.RecordBatch;
import io.corduroy.log.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class LogHistoryTest {
    private final LogHistory history = LogHistory.begin(Membership.of(1, 2, 3));
    private final PartitionLog log;

    LogHistoryTest() throws IOException {
        OpenedLog opened = PartitionLog.open(new SimulatedDisk(1).storage(), LogConfig.durable());
        opened.restore(entry -> {});
        opened.replay(batch -> {});
        log = opened.log();
        log.beginEpoch(1);
    }

    /** Returns the position behind it. */
    private long append(ByteBuffer record) throws IOException {
        long position = log.endPosition();
        log.append(1_700_000_000_000L, record, Durability.FSYNCED);
        log.onFlushed(Objects.requireNonNull(log.takeFlush()).run());
        RecordBatch batch = Objects.requireNonNull(log.reader().cached(position));
        history.add(batch);
        return batch.endPosition();
    }

    /** A leader appended a membership, and was followed by one that did not have it. */
    @Test
    void knowsThatItsNewestMembershipIsNotInFsyncIfItLacksACommittedOne() throws IOException {
        long first = append(Membership.of(1, 2, 3, 4).encode());
        long message = append(ByteBuffer.wrap(new byte[] {1, 2, 3}));
        long last = append(Membership.of(1, 2, 4).encode());

        assertThat(history.membershipPosition()).isEqualTo(last);
        assertThat(history.lacksMembershipAt(first)).isFalse();
        assertThat(history.lacksMembershipAt(message)).isTrue();
        assertThat(history.lacksMembershipAt(last)).isFalse();
        assertThat(history.lacksMembershipAt(last + 1)).as("it may come").isFalse();
    }
}

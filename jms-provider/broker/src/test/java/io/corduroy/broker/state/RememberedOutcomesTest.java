package io.corduroy.broker.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.message.LiveRecordCounter;
import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.broker.state.transaction.XaBranchTable;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.protocol.value.ClientInstanceId;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** Clients rely on how many ended transactions a partition remembers, so the simulator does not shrink these numbers. */
class RememberedOutcomesTest {
    private static final LiveRecordCounter UNCOUNTED = new LiveRecordCounter() {
        @Override
        public void addLive(long batchPosition) {}

        @Override
        public void removeLive(long batchPosition) {}
    };

    private final PartitionState state = new PartitionState(UNCOUNTED, UNCOUNTED, LaneMemory.unlimited());

    @Test
    void theLatest1024OutcomesOfBranchesAndEveryHeuristicOne() {
        XaBranchTable branches = new XaBranchTable();
        branches.remember(new XaBranchTable.Outcome(branch(0), 0, BranchState.HEURISTICALLY_COMMITTED));
        for (int number = 1; number <= 1_025; number++) {
            branches.remember(new XaBranchTable.Outcome(branch(number), number, BranchState.COMMITTED));
        }

        assertThat(branches.state(branch(0))).isEqualTo(BranchState.HEURISTICALLY_COMMITTED);
        assertThat(branches.state(branch(1))).isEqualTo(BranchState.UNKNOWN);
        assertThat(branches.state(branch(2))).isEqualTo(BranchState.COMMITTED);
    }

    @Test
    void theLatest1024Denials() {
        TwoPhaseCommitState preparations = state.preparations();
        for (int number = 1; number <= 1_025; number++) {
            preparations.deny(name(number));
        }

        assertThat(preparations.isDenied(name(1))).isFalse();
        assertThat(preparations.isDenied(name(2))).isTrue();
    }

    @Test
    void theLastTransactionsOfTheLatest4096KafkaProducers() {
        JoinedProducers producers = new JoinedProducers(state);
        for (int producer = 1; producer <= 4_097; producer++) {
            ByteBuffer ended = ByteBuffer.allocate(16);
            Varints.put(ended, producer);
            Varints.put(ended, 0); // the epoch
            Varints.put(ended, 7); // the transaction
            Varints.put(ended, 0); // aborted
            producers.applyEnded(ended.flip());
        }

        assertThat(producers.lastNumber(1)).isZero();
        assertThat(producers.lastNumber(2)).isEqualTo(7);
    }

    private static BranchId branch(int number) {
        return new BranchId(1, ByteBuffer.allocate(Integer.BYTES).putInt(number).array(), new byte[] {1});
    }

    private static TransactionName name(int number) {
        return new TransactionName(new ClientInstanceId(1, 1), 1, number);
    }
}

package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A session may be closed by another thread between the two phases of its commit. */
class CommitAfterCloseTest {
    /** A part is empty if a restart has lost its non-persistent work. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theCoordinatorRefusesACommitWhoseRollbackIsNotAppliedYet(int sends) {
        TestPartition partition = new TestPartition();
        TestClient client = TestClient.attached(partition);
        if (sends > 0) {
            client.sendIn(1, client.producer(1), client.open(TestClient.ORDERS), "a");
        }
        client.done(client.prepare(1, sends, 0, partition.number, partition.number, partition.number + 1));

        client.tell(new ClientFrame.CloseSession(partition.number, client.nextRequest(), 1));
        client.tell(client.commit(1, sends, 0));
        partition.settle();

        assertThat(client.take(ServerFrame.Failed.class).code()).isEqualTo(ErrorCode.TRANSACTION_ROLLED_BACK);
    }
}

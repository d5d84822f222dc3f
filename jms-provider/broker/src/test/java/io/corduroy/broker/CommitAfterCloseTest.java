package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import org.junit.jupiter.api.Test;

/** A session may be closed by another thread between the two phases of its commit. */
class CommitAfterCloseTest {
    @Test
    void theCoordinatorRefusesACommitWhoseRollbackIsNotAppliedYet() {
        TestPartition partition = new TestPartition();
        TestClient client = TestClient.attached(partition);
        client.sendIn(1, client.producer(1), client.open(TestClient.ORDERS), "a");
        client.done(client.prepare(1, 1, 0, partition.number, partition.number, partition.number + 1));

        client.tell(new ClientFrame.CloseSession(partition.number, client.nextRequest(), 1));
        client.tell(client.commit(1, 1, 0));
        partition.settle();

        assertThat(client.take(ServerFrame.Failed.class).code()).isEqualTo(ErrorCode.TRANSACTION_ROLLED_BACK);
    }
}

package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import org.junit.jupiter.api.Test;

class ReattachTest {
    @Test
    void aClientThatCannotResumeAttachesWhileTheNewLeaderForgetsIt() {
        TestPartition partition = new TestPartition();
        TestClient client = new TestClient(partition, ClientInstanceId.internal(1), "", false);
        long before = client.attach().client();

        partition.crash(() -> partition.engine.whenDone(
                () -> partition.command(partition.connect(client), new ClientFrame.Attach(1, 9, before, false))));

        assertThat(client.received)
                .filteredOn(ServerFrame.Attached.class::isInstance)
                .map(ServerFrame.Attached.class::cast)
                .singleElement()
                .matches(attached -> !attached.known() && attached.client() != before);
    }
}

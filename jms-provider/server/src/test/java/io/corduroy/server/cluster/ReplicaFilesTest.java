package io.corduroy.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ReplicaFilesTest {

    private static Storage withReplica(SimulatedDisk disk) throws IOException {
        Storage node = disk.storage();
        new VoteFile(node.directory("partition-3"), () -> 7).read();
        for (String name : new String[] {"1.segment", "2.segment"}) {
            node.directory("partition-3").create(name).close();
            node.directory("transient-3").create(name).close();
        }
        node.directory("partition-3").fsyncDirectory();
        return node;
    }

    @Test
    void nothingIsLeftOfWhatWasGivenUp() throws IOException {
        Storage node = withReplica(new SimulatedDisk(1));
        ReplicaFiles files = new ReplicaFiles(node, 3);
        assertThat(files.exist()).isTrue();

        files.deleteAll();

        assertThat(files.exist()).isFalse();
        assertThat(node.directory("partition-3").list()).isEmpty();
        assertThat(node.directory("transient-3").list()).isEmpty();
    }

    /** A partly deleted log with its vote file would be opened and found damaged. */
    @Test
    void aStartFinishesWhatADeathInterrupted() throws IOException {
        Storage node = withReplica(new SimulatedDisk(2));
        Storage durable = node.directory("partition-3");
        durable.rename("promise", "given-up");
        durable.delete("1.segment");

        assertThat(new ReplicaFiles(node, 3).exist()).isFalse();
        assertThat(durable.list()).isEmpty();
    }
}

package io.corduroy.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.replication.StoredVote;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class VoteFileTest {
    private final SimulatedDisk disk = new SimulatedDisk(1);
    private long identities;

    private VoteFile file() {
        return new VoteFile(disk.storage(), () -> ++identities);
    }

    @Test
    void knowsADiskAgainUntilItIsEmptied() throws IOException {
        StoredVote first = file().read();
        disk.powerCut();
        StoredVote again = file().read();
        disk.remove("/promise");
        StoredVote other = file().read();

        assertThat(first.epoch()).isZero();
        assertThat(again).isEqualTo(first);
        assertThat(other.disk()).isNotEqualTo(first.disk()).isPositive();
    }

    @Test
    void keepsWhatWasSavedLast() throws IOException {
        StoredVote vote = new StoredVote(7, 12, 9);
        file().save(new StoredVote(7, 11, 7));
        file().save(vote);
        disk.powerCut();

        assertThat(file().read()).isEqualTo(vote);
    }

    @Test
    void doesNotGuessWhatADamagedOneSaid() throws IOException {
        file().read();
        disk.flipBit("/promise", 70);

        assertThatThrownBy(() -> file().read())
                .isInstanceOf(IOException.class)
                .hasMessageContaining("until it is rebuilt from the others");
    }
}

package io.corduroy.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.sim.SimulatedCrash;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuarantineTest {
    private static void create(Storage storage, String... names) throws IOException {
        for (String name : names) {
            storage.replace(name, ByteBuffer.allocate(1));
        }
    }

    private static boolean setAside(Storage storage) throws IOException {
        try {
            new Quarantine(storage).begin();
            new Quarantine(storage).resume();
            return true;
        } catch (SimulatedCrash e) {
            return false;
        }
    }

    @Test
    void aPowerCutLeavesTheWholeReplicaInPlaceOrInQuarantine() throws IOException {
        for (int seed = 0; seed < 200; seed++) {
            SimulatedDisk disk = new SimulatedDisk(seed * 7919L);
            create(disk.storage(), "a", "b", "promise");
            disk.crashAfter(seed % 10);

            boolean done = setAside(disk.storage());
            disk.powerCut();
            new Quarantine(disk.storage()).resume();

            List<String> quarantined = List.of("a.damaged", "b.damaged", "promise.damaged");
            assertThat(disk.storage().list()).isIn(quarantined, done ? quarantined : List.of("a", "b", "promise"));
        }
    }

    @Test
    void aDamagedReplacementDoesNotDisplaceTheOriginal() throws IOException {
        Storage storage = new SimulatedDisk(1).storage();
        create(storage, "a.damaged", "promise.damaged", "b", "promise");

        assertThat(setAside(storage)).isTrue();

        assertThat(storage.list()).containsExactly("a.damaged", "promise.damaged");
    }
}

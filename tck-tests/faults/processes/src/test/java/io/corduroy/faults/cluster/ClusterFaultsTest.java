package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Nodes on separate hosts are killed, stopped, cut off and starved while applications work; they may notice no more
 * than a pause. Needs root, or is skipped.
 *
 * <p>The long run: {@code mvn -pl tck-tests/faults/processes -am verify -Druns=100 -Dtest=ClusterFaultsTest
 * -Dsurefire.failIfNoSpecifiedTests=false}. It leaves a picture in {@code target/faults.html}.
 */
@Tag("slow")
@Tag("alone")
class ClusterFaultsTest {
    private static final int NODES = Integer.getInteger("nodes", 3);
    private static final int PARTITIONS = Integer.getInteger("partitions", 3);
    private static final int TIMEOUT = Integer.getInteger("patience", 1);
    private static final Path TARGET =
            Path.of(System.getProperty("work.dir", "target")).toAbsolutePath();
    /** Fewer would prove nothing. */
    private static final int LEAST_WORKS = 50;

    private final List<Fault> faults = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    /** The one with the longest pause of each kind. */
    private final Map<Fault, Round> worst = new EnumMap<>(Fault.class);

    @Test
    @Timeout(value = 5, unit = TimeUnit.HOURS)
    void applicationsNoticeNothingButAPause() throws Exception {
        findOutWhatIsPossible();
        int runs = Integer.getInteger("runs", faults.size());
        long seed = Long.getLong("seed", System.nanoTime());

        try {
            for (int done = 0; done < runs; seed++) {
                done += storm(seed, Math.min(runs - done, faults.size()));
            }
        } finally {
            Path picture = TARGET.resolve("faults.html");
            Files.writeString(picture, FaultPlot.of(worst.values()));
            System.out.println("picture: " + picture);
        }
        assertThat(violations).isEmpty();
    }

    /** One cluster, and one fault of each kind in an order that the seed decides. */
    private int storm(long seed, int count) throws Exception {
        Path directory = Files.createTempDirectory(
                TARGET, "cluster-" + ProcessHandle.current().pid() + "-");
        Random random = new Random(seed);
        List<Fault> order = new ArrayList<>(faults);
        Collections.shuffle(order, random);
        System.out.printf("seed %d, in %s%n", seed, directory);
        try (FaultInjector storm = new FaultInjector(directory, random, NODES, PARTITIONS)) {
            storm.begin(faults.stream().anyMatch(Fault::needsDisk));
            for (Fault fault : order.subList(0, count)) {
                judge(storm, fault, "seed " + seed + ", " + fault + ", logs and diaries in " + directory + ": ");
            }
        }
        return count;
    }

    private void judge(FaultInjector storm, Fault fault, String where) throws IOException {
        Round round;
        try {
            round = storm.suffer(fault);
        } catch (IOException e) {
            throw new IOException(where + "the cluster does not recover", e);
        }
        System.out.printf("%s; %s%n", round.inWords(), round.summary());
        worst.merge(
                fault, round, (one, other) -> one.pause().ms() < other.pause().ms() ? other : one);
        round.violations(TIMEOUT).forEach(violation -> violations.add(where + violation));
        storm.audit().forEach(violation -> violations.add(where + violation));
        assertThat(round.works()).as(where).hasSizeGreaterThan(LEAST_WORKS);
        assertThat(storm.inDoubt()).as(where + "branches in doubt").isEqualTo("0");
    }

    private void findOutWhatIsPossible() throws IOException {
        String wanted = System.getProperty("faults", "all");
        faults.addAll(
                wanted.equals("all")
                        ? List.of(Fault.values())
                        : Arrays.stream(wanted.split(",", -1))
                                .map(Fault::valueOf)
                                .toList());
        String network = obstacle(() -> new Net(2).close());
        assumeTrue(network.isEmpty(), "SKIPPED: hosts of their own need root and the command ip: " + network);
        Path parent = Files.createTempDirectory(
                TARGET, "cluster-" + ProcessHandle.current().pid() + "-");
        String disk = obstacle(() -> new FragileDisk(parent.resolve("node-1"), 8).close());
        if (!disk.isEmpty() && faults.removeIf(Fault::needsDisk)) {
            System.out.println("SKIPPED: disks that fail need root, mkfs.ext4 and loop devices: " + disk);
        }
    }

    private interface Trial {
        void run() throws IOException;
    }

    /** Why something cannot be done here; empty if it can. */
    private static String obstacle(Trial trial) {
        try {
            trial.run();
            return "";
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }
}

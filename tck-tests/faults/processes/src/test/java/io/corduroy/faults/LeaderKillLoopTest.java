package io.corduroy.faults;

import io.corduroy.faults.cluster.Leaders;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Servers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Three servers replicate everything and are killed in turn with −9 while applications work.
 *
 * <p>The long run: {@code mvn -Pfull -pl tck-tests/faults/processes -am verify -DleaderKills=200 -Dtest=LeaderKillLoopTest
 * -Dsurefire.failIfNoSpecifiedTests=false}.
 */
@Tag("full")
class LeaderKillLoopTest {

    private static final int KILLS = Integer.getInteger("leaderKills", 4);
    private static final int NODES = 3;

    @Test
    @Timeout(value = 90, unit = TimeUnit.MINUTES)
    void losesNothingAndRepeatsNothingWhileLeadersAreKilled() throws Exception {
        Path directory = Files.createTempDirectory(Path.of(System.getProperty("work.dir", "target")), "leader-kills-");
        long seed = Long.getLong("seed", System.nanoTime());

        try (Servers servers =
                new ClusterBuilder(directory, NODES).set("node.partitions=3").processes(List.of("-Xmx256m"))) {
            new UnderFire(new MostlyLeaders(servers), seed).run(KILLS, directory);
        }
    }

    private record MostlyLeaders(Servers servers) implements UnderFire.Victims {

        @Override
        public String url() {
            return servers.url();
        }

        @Override
        public void start() throws Exception {
            servers.start();
        }

        @Override
        public long killAndStart(Random random) throws Exception {
            int victim = random.nextInt(4) == 0 ? 1 + random.nextInt(NODES) : Leaders.any(servers, random);
            servers.kill(victim);
            if (random.nextBoolean()) { // else it is back before the others have noticed
                Delay.forMs(random.nextInt(2_000));
            }
            return servers.start(victim);
        }
    }
}

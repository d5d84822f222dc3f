package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A release's cluster is stopped, and this build starts on its directories. */
@Timeout(1800)
@Tag("full")
final class StoppedClusterTest {
    private static final String LEVEL = Integer.toString(Release.newest().level());

    private final Build current = Build.current();

    @TempDir
    Path directory;

    @Test
    @Tag("ci")
    void upgradesFromTheFirstReleaseWithoutOneNode() throws Exception {
        raisesItsLevelAndLosesNothingToAKill(Release.FIRST, true);
    }

    static Stream<Arguments> otherUpgrades() {
        return Release.tested()
                .flatMap(release -> (release == Release.FIRST ? Stream.of(false) : Stream.of(false, true))
                        .map(absent -> Arguments.of(release, absent)));
    }

    @ParameterizedTest(name = "{0}, node 3 absent: {1}")
    @MethodSource("otherUpgrades")
    void raisesItsLevelAndLosesNothingToAKill(Release release, boolean absent) throws Exception {
        Build released = release.build();
        List<Listeners> listeners = List.of(Listeners.reserve(), Listeners.reserve(), Listeners.reserve());
        String config = LimitsWorkload.configOption(release, directory);
        Workload early = new Workload("early", release);
        Workload late = new Workload("late", release);
        GatewayWorkload foreign = new GatewayWorkload("early", release);
        try (Nodes nodes = new Nodes(directory, id -> listeners.get(id - 1).settings(release, config))) {
            String url = nodes.url();
            nodes.runAll(released);
            early.write(released, url);
            foreign.write(listeners.get(0));
            if (absent) {
                nodes.node(3).kill();
            }
            late.write(released, url);
            nodes.stopAll();

            List<Integer> present = absent ? List.of(1, 2) : Nodes.IDS;
            killAtTheFirstElection(nodes, present);
            for (int id : present) {
                nodes.run(id, current);
            }

            early.check(current, url);
            foreign.check(listeners.get(1));
            try (Admin admin = new Admin(current, url)) {
                assertThat(admin.ask(AdminVerb.CLUSTER_STATUS, Map.of()))
                        .allSatisfy(node -> assertThat(node).containsEntry("level", LEVEL));
            }
            if (absent) {
                nodes.run(3, current);
            }
            nodes.lead(3, current);
            nodes.raiseLevel();
            nodes.node(1).kill();
            late.check(current, url);
        }
    }

    /** The first leader of a log partition is then writing the new level, and the others have not begun. */
    private void killAtTheFirstElection(Nodes nodes, List<Integer> present) throws Exception {
        CompletableFuture<Void> elected = new CompletableFuture<>();
        for (int id : present) {
            nodes.node(id).onOutput(line -> {
                if (line.contains("this node leads")) {
                    elected.complete(null);
                }
            });
            nodes.run(id, current);
        }
        elected.get();
        for (int id : present) {
            nodes.node(id).kill();
        }
    }

    /** The cluster is at level 7, whichever of the two releases runs it. */
    @ParameterizedTest
    @EnumSource(names = {"SEVENTH", "EIGHTH"})
    void aRollingRestartFromAnOlderLevelIsRefusedWithTheWayForward(Release release) throws Exception {
        Build released = release.build();
        Workload stored = new Workload("stored", Release.FIRST);
        try (Nodes nodes = new Nodes(directory)) {
            nodes.runAll(Release.SEVENTH.build());
            nodes.awaitHealthy(Release.SEVENTH.build());
            if (release != Release.SEVENTH) {
                nodes.runAll(released);
                nodes.awaitHealthy(released);
            }

            nodes.run(3, current);

            for (int id : Nodes.IDS) {
                Await.until(
                        "node " + id + " names the way forward",
                        () -> nodes.hasLogged(id, "stop all nodes, then start them all with"));
            }
            stored.write(released, nodes.url());
            assertThat(nodes.hasLogged(3, "cluster level is " + LEVEL)).isFalse();

            nodes.run(3, released);
            nodes.lead(3, released);
            nodes.runAll(current);
            stored.check(current, nodes.url());
        }
    }
}

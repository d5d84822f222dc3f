package io.corduroy.model;

import io.corduroy.transport.LocalPorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Shows that the model describes other providers too, apart from their listed deviations. */
@Tag("full")
@Tag("peer")
class PeersModelTest {
    private static final int HISTORIES = Integer.getInteger("model.histories", 200);
    private static final int PER_BROKER = 500;

    @TempDir
    Path directory;

    @Test
    void artemis() throws Exception {
        compare("artemis", Findings.histories(0, HISTORIES, Artemis::runs), () -> new Artemis(directory, false));
    }

    @Test
    void classic() throws Exception {
        compare("classic", Findings.histories(0, HISTORIES, Classic::runs), () -> new Classic(directory, ""));
    }

    @Test
    void qpidOnArtemis() throws Exception {
        compare(
                "qpidOnArtemis",
                QpidClient.histories(0, HISTORIES / 4, Artemis::runs),
                () -> new Artemis(directory, false).withQpidClient());
    }

    @Test
    void coreOnArtemis() throws Exception {
        compare(
                "coreOnArtemis",
                CoreClient.histories(0, HISTORIES / 4),
                () -> new Artemis(directory, false).withCoreClient());
    }

    /** Shows which options fail on the peer too. It loses and buries messages, so these run only when asked for. */
    @Test
    @EnabledIfSystemProperty(named = "model.survey", matches = "true")
    void anyOptionsOnClassic() throws Exception {
        String address = "127.0.0.1:" + LocalPorts.reserve();
        try (Classic peer = new Classic(directory, address)) {
            survey("anyOptionsOnClassic", new ClassicClient(peer, List.of(address)), peer::restart);
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "model.survey", matches = "true")
    void anyOptionsOnArtemis() throws Exception {
        try (Artemis peer = new Artemis(directory, true)) {
            survey("anyOptionsOnArtemis", peer.withQpidClient(), peer::restart);
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "model.survey", matches = "true")
    void anyOptionsOfCoreOnArtemis() throws Exception {
        try (Artemis peer = new Artemis(directory, true)) {
            survey("anyOptionsOfCoreOnArtemis", peer.withCoreClient(), peer::restart);
        }
    }

    private static void survey(String test, ForeignClient client, Runner.Fault restart) throws Exception {
        Findings findings = new Findings("PeersModelTest#" + test, " -Pfull -Dmodel.survey=true");
        ListenerModel.runWithRestarts(Findings.forLedger(3_000_000, HISTORIES), client, restart, findings);
        findings.assertNone();
    }

    private static void compare(String test, List<History> all, Callable<Provider> start) throws Exception {
        Findings findings = new Findings("PeersModelTest#" + test, " -Pfull");
        for (int from = 0; from < all.size(); from += PER_BROKER) {
            try (Provider peer = start.call()) {
                List<History> histories = all.subList(from, Math.min(from + PER_BROKER, all.size()));
                List<Run> runs = new ArrayList<>();
                new Runner(peer, runs::add).run(histories, Findings.CONCURRENCY);
                for (Run run : runs) {
                    findings.accept(run.hasFailed() && !Findings.isReplay() ? repeat(run) : run);
                }
                findings.shrinkIfAsked();
            }
        }
        findings.assertNone();
    }

    /** The peers have races of their own. A difference from the model counts if it recurs in three more runs. */
    private static Run repeat(Run failed) throws InterruptedException {
        List<Run> runs = new ArrayList<>();
        new Runner(failed::with, runs::add).run(Collections.nCopies(3, failed.history), 3);
        Run result = runs.stream().filter(run -> !run.hasFailed()).findFirst().orElse(failed);
        if (result != failed) {
            System.out.println("does not recur: " + Findings.summary(failed));
        }
        return result;
    }
}

package io.corduroy.model;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows that the model describes other providers too, apart from their listed deviations. */
@Tag("full")
class PeersModelTest {
    private static final int HISTORIES = Integer.getInteger("model.histories", 200);
    private static final int PER_BROKER = 500;

    @TempDir
    Path directory;

    @Test
    void artemis() throws Exception {
        compare("artemis", Findings.histories(0, HISTORIES, Artemis::runs), () -> new Artemis(directory));
    }

    @Test
    void classic() throws Exception {
        compare("classic", Findings.histories(0, HISTORIES, Classic::runs), () -> new Classic(directory));
    }

    @Test
    void qpidOnArtemis() throws Exception {
        compare(
                "qpidOnArtemis",
                QpidClient.histories(0, HISTORIES / 4, Artemis::runs),
                () -> new Artemis(directory).withQpidClient());
    }

    private static void compare(String test, List<History> all, Callable<Provider> start) throws Exception {
        Findings findings = new Findings("PeersModelTest#" + test, " -Partemis");
        for (int from = 0; from < all.size(); from += PER_BROKER) {
            try (Provider peer = start.call()) {
                List<History> histories = all.subList(from, Math.min(from + PER_BROKER, all.size()));
                List<Driver> runs = new ArrayList<>();
                new Runner(peer, runs::add).run(histories, Findings.CONCURRENCY);
                for (Driver run : runs) {
                    findings.accept(run.hasFailed() && !Findings.isReplay() ? repeat(run, peer) : run);
                }
                findings.shrinkIfAsked(peer);
            }
        }
        findings.assertNone();
    }

    /** The peers have races of their own. A difference from the model counts if it recurs in three more runs. */
    private static Driver repeat(Driver failed, Provider peer) throws InterruptedException {
        List<Driver> runs = new ArrayList<>();
        new Runner(peer, runs::add).run(Collections.nCopies(3, failed.history), 3);
        Driver result =
                runs.stream().filter(run -> !run.hasFailed()).findFirst().orElse(failed);
        if (result != failed) {
            System.out.println("does not recur: " + Findings.summary(failed));
        }
        return result;
    }
}

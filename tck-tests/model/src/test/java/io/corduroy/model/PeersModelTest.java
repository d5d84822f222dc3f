package io.corduroy.model;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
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
        compare("artemis", Artemis::runs, () -> new Artemis(directory));
    }

    @Test
    void classic() throws Exception {
        compare("classic", Classic::runs, () -> new Classic(directory));
    }

    private static void compare(String test, Predicate<History> supported, Callable<Provider> start) throws Exception {
        Findings findings = new Findings("PeersModelTest#" + test, " -Partemis");
        List<History> all = Findings.histories(0, HISTORIES, supported);
        for (int from = 0; from < all.size(); from += PER_BROKER) {
            try (Provider peer = start.call()) {
                List<History> histories = all.subList(from, Math.min(from + PER_BROKER, all.size()));
                new Runner(peer, findings).run(histories, Findings.CONCURRENCY);
                findings.shrinkIfAsked(peer);
            }
        }
        findings.assertNone();
    }
}

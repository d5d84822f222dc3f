package io.corduroy.tck;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.Locale;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The tests of the Jakarta Messaging TCK that need no container, all of them, from a folder that its user names. */
class TckTest {

    private static final String NOT_HERE =
            "The official TCK is skipped: it is not here. -Dtck.classes=FOLDER names its compiled"
                    + " classes or jars, see tck-tests/README.md.";

    private static final Logger TCK_LOG = Logger.getLogger("com.sun.ts");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    @Test
    void everyTestThatNeedsNoContainerPasses() throws Exception {
        String given = System.getProperty("tck.classes", "");
        if (given.isBlank()) {
            System.out.println(NOT_HERE);
        }
        assumeTrue(!given.isBlank(), NOT_HERE);
        TckClasses classes = TckClasses.in(Path.of(given));
        Provider provider =
                Provider.valueOf(System.getProperty("tck.over", "tcp").toUpperCase(Locale.ROOT));
        System.setProperty("user", AdministeredObjects.USER);
        System.setProperty("password", AdministeredObjects.PASSWORD);
        System.setProperty("jms_timeout", System.getProperty("tck.timeout-ms", "10000"));
        System.setProperty("platform.mode", "standalone");
        System.setProperty("vehicle", "standalone");
        TCK_LOG.setLevel(Level.WARNING);

        for (int run = 1; run <= Integer.getInteger("tck.runs", 1); run++) {
            new TckHarness(classes, folder.resolve("run-" + run)).judge(provider);
        }
    }
}

package io.corduroy.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The wall clock can jump, so only the classes that are listed with a reason may read it. */
@AnalyzeClasses(packages = "io.corduroy", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("slow")
class WallClockTest {
    private static final Path READERS = Path.of("src/test/resources/wall-clock-readers.txt");

    private static final Pattern WALL_CLOCK = Pattern.compile(String.join(
            "|",
            "java.lang.System.currentTimeMillis.*",
            "java.time.*[.](now|system|systemUTC|systemDefaultZone)[(].*",
            "java.util.(Date.<init>[(][)]|Calendar.getInstance.*|Timer[.].*|concurrent.*[.](awaitUntil|parkUntil).*)",
            "io.corduroy.*[.](wallClockMs|localClockMs)[(].*",
            "io.corduroy.server.*[.]clockMs([(][)])?",
            "io.corduroy.*[.](NodeClock|SystemClock).getAsLong.*",
            "io.corduroy.*[.](Gateway|GatewayNode|ClusterEnvironment|StoredLogins).nowMs.*"));

    @ArchTest
    static void onlyListedClassesReadTheWallClock(JavaClasses classes) throws IOException {
        List<String> listed = Files.readAllLines(READERS);

        assertThat(readersAmong(classes))
                .filteredOn(name -> !listed.contains(name))
                .as("classes that must use a monotonic clock, or be listed in " + READERS)
                .isEmpty();
    }

    @Test
    void findsAReaderBehindAMethodReference() {
        assertThat(readersAmong(new ClassFileImporter().importClasses(Planted.class)))
                .hasSize(1);
    }

    private static List<String> readersAmong(JavaClasses classes) {
        return classes.stream()
                .filter(type -> type.getAccessesFromSelf().stream().anyMatch(WallClockTest::readsWallClock))
                .map(JavaClass::getName)
                .map(name -> name.replaceAll("^io[.]corduroy[.]|[$].*", ""))
                .distinct()
                .sorted()
                .toList();
    }

    private static boolean readsWallClock(JavaAccess<?> access) {
        return WALL_CLOCK.matcher(access.getTarget().getFullName()).matches();
    }

    /** What the rule is for. */
    static final class Planted {
        final LongSupplier clock = System::currentTimeMillis;
    }
}

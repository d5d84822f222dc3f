package io.corduroy.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The simulator cannot shrink a constant, so a threshold belongs in its module's tuning. Other numbers are listed. */
@AnalyzeClasses(
        packages = {
            "io.corduroy.log",
            "io.corduroy.replication",
            "io.corduroy.broker",
            "io.corduroy.selector",
            "io.corduroy.client.engine",
            "io.corduroy.gateway"
        },
        importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("slow")
class FixedNumbersTest {
    private static final Path LISTED = Path.of("src/test/resources/fixed-numbers.txt");

    /** Times, which the simulator's clock crosses, and the classes that consist of format codes. */
    private static final Pattern EXEMPT = Pattern.compile(
            ".*(_MS|_NS|[.]NONE|[.]NEVER|[.]serialVersionUID)|.*[.](RecordType|ItemType|ClusterLevel)[.].*");

    @ArchTest
    static void everyNumericConstantIsListed(JavaClasses classes) throws IOException {
        Set<String> listed = Files.readAllLines(LISTED).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" "))
                .flatMap(words -> Arrays.stream(words).skip(1).map(name -> words[0] + "." + name))
                .collect(Collectors.toSet());

        assertThat(constantsOf(classes))
                .filteredOn(name -> !listed.contains(name))
                .as("constants that belong in a tuning (tck-tests/thresholds.md), or in " + LISTED)
                .isEmpty();
    }

    @Test
    void findsASizeButNoTime() {
        assertThat(constantsOf(new ClassFileImporter().importClasses(Planted.class)))
                .containsExactly("architecture.FixedNumbersTest.MANY");
    }

    private static List<String> constantsOf(JavaClasses classes) {
        return classes.stream()
                .flatMap(type -> type.getFields().stream())
                .filter(FixedNumbersTest::isNumericConstant)
                .map(field -> nameOf(field.getOwner()) + "." + field.getName())
                .filter(name -> !EXEMPT.matcher(name).matches())
                .sorted()
                .toList();
    }

    private static boolean isNumericConstant(JavaField field) {
        return field.getModifiers().containsAll(List.of(JavaModifier.STATIC, JavaModifier.FINAL))
                && Set.of("int", "long", "double").contains(field.getRawType().getName());
    }

    private static String nameOf(JavaClass type) {
        return type.getName().replaceAll("^io[.]corduroy[.]|[$].*", "");
    }

    /** What the rule is for. */
    static final class Planted {
        static final int MANY = 64;
        static final int PAUSE_MS = 10;

        private Planted() {}
    }
}

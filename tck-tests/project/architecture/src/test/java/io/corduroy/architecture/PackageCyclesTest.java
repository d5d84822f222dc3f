package io.corduroy.architecture;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Checks every shipped package for cycles; a subpackage counts as separate from its parent. */
@AnalyzeClasses(packages = "io.corduroy", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("slow")
class PackageCyclesTest {

    @ArchTest
    static final ArchRule packagesFormNoCycles =
            slices().matching("io.corduroy.(**)").should().beFreeOfCycles();

    @ArchTest
    static void coversEveryShippedModule(JavaClasses classes) {
        assertThat(classes.getPackage("io.corduroy").getSubpackages())
                .extracting(JavaPackage::getRelativeName)
                .contains(
                        "broker",
                        "cli",
                        "client",
                        "http",
                        "junit",
                        "log",
                        "membership",
                        "metadata",
                        "protocol",
                        "ra",
                        "replication",
                        "selector",
                        "server",
                        "spring",
                        "transport");
    }
}

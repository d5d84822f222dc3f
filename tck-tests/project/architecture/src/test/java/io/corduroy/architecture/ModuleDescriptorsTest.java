package io.corduroy.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Descriptors are added to the finished jars, so no compiler checks what they export. */
@AnalyzeClasses(packages = "io.corduroy", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("slow")
class ModuleDescriptorsTest {
    private static final Path ROOT = Path.of("../../..");
    private static final String CLIENT = "io.corduroy.client";
    private static final String JAVAX = "io.corduroy.client.javax";
    private static final String ENGINE = "io.corduroy.client.engine";
    private static final String PROTOCOL = "io.corduroy.protocol";
    private static final String TRANSPORT = "io.corduroy.transport";
    private static final Map<String, String> FOLDERS = Map.of(
            CLIENT, "jms-provider/client/jms",
            JAVAX, "jms-provider/client/javax",
            ENGINE, "jms-provider/client/engine",
            PROTOCOL, "jms-provider/protocol",
            TRANSPORT, "cluster/transport");

    /** The command and the resource adapter are never on the module path. */
    private static final Set<String> ON_CLASS_PATH = Set.of("io.corduroy.cli", "io.corduroy.ra");

    /** The signatures of the supported types name these. */
    private static final List<String> IN_SIGNATURES = List.of(
            "io.corduroy.client.AdministeredDestination",
            "io.corduroy.protocol.DestinationName",
            "io.corduroy.protocol.DestinationName$Kind");

    @ArchTest
    static void theClientExportsTheTypesOfTheManual(JavaClasses classes) throws IOException {
        for (String module : List.of(CLIENT, JAVAX)) {
            assertThat(exportedTypes(classes, module)).containsExactlyInAnyOrderElementsOf(supportedTypes(CLIENT));
        }
    }

    @ArchTest
    static void theProtocolExportsTheTypesOfTheManual(JavaClasses classes) throws IOException {
        assertThat(exportedTypes(classes, PROTOCOL)).containsExactlyInAnyOrderElementsOf(supportedTypes(PROTOCOL));
    }

    @ArchTest
    static void applicationsSeeNoOtherPackageBelowTheClient(JavaClasses classes) {
        assertThat(openPackages(PROTOCOL)).containsExactly(PROTOCOL);
        assertThat(openPackages(ENGINE)).isEmpty();
        assertThat(openPackages(TRANSPORT)).isEmpty();
    }

    @ArchTest
    static void eachPackageIsExportedToTheModulesThatUseIt(JavaClasses classes) {
        Map<String, Map<String, List<String>>> exports = new HashMap<>();
        FOLDERS.keySet().forEach(module -> exports.put(module, exportsOf(module)));
        Set<String> missing = new TreeSet<>();
        for (JavaClass user : classes) {
            String module = moduleOf(user);
            for (Dependency dependency : user.getDirectDependenciesFromSelf()) {
                JavaClass used = dependency.getTargetClass().getBaseComponentType();
                Map<String, List<String>> ofOwner = exports.get(moduleOf(used));
                if (ofOwner == null || moduleOf(used).equals(module) || ON_CLASS_PATH.contains(module)) {
                    continue;
                }
                List<String> targets = ofOwner.get(used.getPackageName());
                for (String name : module.equals(CLIENT) ? List.of(CLIENT, JAVAX) : List.of(module)) {
                    if (targets == null || (!targets.isEmpty() && !targets.contains(name))) {
                        missing.add("exports " + used.getPackageName() + " to " + name);
                    }
                }
            }
        }

        assertThat(missing).as("missing from the files module-info.java").isEmpty();
    }

    /** A module is named after its top package. */
    private static String moduleOf(JavaClass type) {
        String name = type.getPackageName();
        return name.startsWith(ENGINE) ? ENGINE : name.replaceFirst("^(io\\.corduroy\\.\\w+).*", "$1");
    }

    private static List<String> exportedTypes(JavaClasses classes, String module) {
        List<String> packages = openPackages(module);
        return classes.stream()
                .filter(type -> packages.contains(type.getPackageName()) && isPublic(type))
                .map(JavaClass::getName)
                .toList();
    }

    private static boolean isPublic(JavaClass type) {
        return type.getModifiers().contains(JavaModifier.PUBLIC)
                && type.getEnclosingClass().map(ModuleDescriptorsTest::isPublic).orElse(true);
    }

    /** The packages that a module exports to every module. */
    private static List<String> openPackages(String module) {
        return exportsOf(module).entrySet().stream()
                .filter(export -> export.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The modules that each package is exported to; none if the export is not qualified. */
    private static Map<String, List<String>> exportsOf(String module) {
        Map<String, List<String>> exports = new HashMap<>();
        try {
            Matcher export = Pattern.compile("exports ([\\w.]+)(?: to\\s+([^;]+))?;")
                    .matcher(Files.readString(ROOT.resolve(FOLDERS.get(module) + "/src/main/module/module-info.java")));
            while (export.find()) {
                String targets = export.group(2);
                exports.put(export.group(1), targets == null ? List.of() : List.of(targets.split(",\\s*", -1)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return exports;
    }

    /** The types of one module in the manual's table, with those that their signatures need. */
    private static List<String> supportedTypes(String module) throws IOException {
        String section = Files.readString(ROOT.resolve("docs/clients.md"))
                .split("## Supported Java API", -1)[1]
                .split("\n## ", -1)[0];
        Stream<String> shown = Pattern.compile("(?m)^\\| `([a-z.]+)` \\|(.*)")
                .matcher(section)
                .results()
                .flatMap(row -> Pattern.compile("`(\\w+)`")
                        .matcher(row.group(2))
                        .results()
                        .map(type -> "io.corduroy." + row.group(1) + "." + type.group(1)));
        return Stream.concat(shown, IN_SIGNATURES.stream())
                .filter(name -> name.startsWith(module + "."))
                .toList();
    }
}

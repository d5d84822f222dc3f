package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.ClassPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares all shipped classes at once, so that a class may move to another module. */
@Tag("slow")
final class PublicApiTest {

    private static final Set<String> KEPT_OF_VERBS =
            Set.of("key", "description", "isReadOnly", "isList", "values", "valueOf");

    private final Release release = Release.newest();

    @Test
    void keepsTheClassesAndMembersThatTheManualShows() throws Exception {
        Options options = Options.newDefault();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.addIncludeFromArgument(Optional.of("io.corduroy"), false);
        options.setIgnoreMissingClasses(true); // APIs that an application server provides
        options.setOutputOnlyModifications(true);

        List<JApiClass> classes = new JarArchiveComparator(JarArchiveComparatorOptions.of(options))
                .compare(
                        archives(List.of(release.build().jar())),
                        archives(Build.current().jars(release.libraries())));

        assertThat(classes)
                .extracting(JApiClass::getFullyQualifiedName)
                .contains("io.corduroy.client.CorduroyConnectionFactory", "io.corduroy.ra.CorduroyResourceAdapter");
        // japicmp can also report package-private constructors and new classes; no released program uses either.
        classes.forEach(each -> each.getConstructors()
                .removeIf(constructor -> constructor
                        .getAccessModifier()
                        .getOldModifier()
                        .equals(Optional.of(AccessModifier.PACKAGE_PROTECTED))));
        classes.forEach(each -> each.getMethods()
                .removeIf(method ->
                        method.getParameters().stream().anyMatch(taken -> PromisedTypes.isInternal(taken.getType()))));
        // An application cannot use a result of an internal type either.
        classes.forEach(each -> each.getMethods()
                .removeIf(method -> method.getReturnType().getOldGenericTypes().stream()
                        .anyMatch(type -> PromisedTypes.isInternal(type.getType()))));
        // The manual shows only the constants of AdminVerb.
        classes.stream()
                .filter(each -> each.getFullyQualifiedName().equals("io.corduroy.protocol.AdminVerb"))
                .forEach(each -> each.getMethods().removeIf(method -> !KEPT_OF_VERBS.contains(method.getName())));
        List<JApiClass> reachable = reachableOf(classes);
        assertThat(reachable).extracting(JApiClass::getFullyQualifiedName).containsAll(PromisedTypes.named());
        List<JApiClass> broken = reachable.stream()
                .filter(each -> PromisedTypes.contains(each.getFullyQualifiedName()))
                .filter(each -> !each.isBinaryCompatible() || !each.isSourceCompatible())
                .toList();
        assertThat(broken)
                .extracting(JApiClass::getFullyQualifiedName)
                .as(() -> new StdoutOutputGenerator(options, new ArrayList<>(broken)).generate())
                .isEmpty();
    }

    /** The released types that a program can name. Members of a package-private interface are public only in the class file. */
    private static List<JApiClass> reachableOf(List<JApiClass> classes) {
        List<JApiClass> released =
                classes.stream().filter(each -> each.getOldClass().isPresent()).toList();
        Set<String> visible = released.stream()
                .filter(each -> !each.getAccessModifier()
                        .getOldModifier()
                        .equals(Optional.of(AccessModifier.PACKAGE_PROTECTED)))
                .map(JApiClass::getFullyQualifiedName)
                .collect(Collectors.toSet());
        return released.stream()
                .filter(each -> {
                    String name = each.getFullyQualifiedName();
                    return !name.contains("$") || visible.contains(name.substring(0, name.indexOf('$')));
                })
                .toList();
    }

    /** The configurations of users' application servers name these classes. */
    @Test
    void keepsThePublicClassesForApplicationServers() throws Exception {
        List<String> released = new ArrayList<>();
        for (String server : List.of("wildfly", "glassfish", "tomee")) {
            released.addAll(publicTypesIn(release.build().root().resolve("ra-adapter/" + server + "/src/main/java")));
        }

        assertThat(released)
                .contains(
                        "io.corduroy.ra.tomee.Recovery",
                        "io.corduroy.ra.wildfly.CorduroyExtension",
                        "io.corduroy.ra.glassfish.DefaultProvider");
        // The servers' own classes are missing here, so these cannot be loaded.
        ClassPool classFiles = new ClassPool(true);
        for (String name : released) {
            assertThat(Modifier.isPublic(classFiles.get(name).getModifiers()))
                    .as("%s is public", name)
                    .isTrue();
        }
    }

    private static List<String> publicTypesIn(Path sources) throws IOException {
        List<String> names = new ArrayList<>();
        if (Files.exists(sources)) {
            try (Stream<Path> files = Files.walk(sources)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (Files.readAllLines(file).stream().anyMatch(line -> line.startsWith("public "))) {
                        String path = sources.relativize(file).toString();
                        names.add(path.replace(".java", "").replace(File.separatorChar, '.'));
                    }
                }
            }
        }
        return names;
    }

    private static List<JApiCmpArchive> archives(List<Path> jars) {
        return jars.stream().map(jar -> new JApiCmpArchive(jar.toFile(), "0")).toList();
    }
}

package io.corduroy.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every artifact names the libraries whose classes it contains, and has the texts of their licences. */
class LicensesTest {
    private static final String VERSION = System.getProperty("corduroy.version");
    private static final Pattern LIBRARY = Pattern.compile("(?m)^\\S.* \\(([\\w.]+)\\): (\\S+)$");
    private static final Map<String, String> PHRASE_OF_LICENSE = Map.of(
            "Apache-2.0", "TERMS AND CONDITIONS FOR USE, REPRODUCTION, AND DISTRIBUTION",
            "EPL-2.0", "THE ACCOMPANYING PROGRAM IS PROVIDED UNDER THE TERMS OF THIS ECLIPSE",
            "MIT", "Permission is hereby granted, free of charge",
            "BSD-2-Clause", "Redistributions in binary form must reproduce",
            "BSD-3-Clause", "Neither the name of the copyright holder");

    private record Library(String rootPackage, String license) {
        /** A library that another has shaded needs an entry of its own. */
        boolean covers(String name) {
            return (name + ".").startsWith(rootPackage + ".")
                    && name.contains(".shaded") == rootPackage.contains(".shaded");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jms-provider/distribution/target/corduroy-VERSION.zip",
                "jms-provider/cli/target/corduroy.jar",
                "jms-provider/client/jms/target/corduroy-client-VERSION.jar",
                "jms-provider/client/shaded/jakarta/target/corduroy-client-shaded-VERSION.jar",
                "jms-provider/client/shaded/javax/target/corduroy-client-javax-shaded-VERSION.jar",
                "ra-adapter/archive/target/corduroy-ra.rar",
                "ra-adapter/archive-javax/target/corduroy-ra-javax.rar"
            })
    void hasTheLicenseOfEveryBundledLibrary(String artifact) throws IOException {
        Path file = Checkout.ROOT.resolve(artifact.replace("VERSION", VERSION));
        String texts = legalTexts(file);
        List<Library> libraries = LIBRARY.matcher(texts)
                .results()
                .map(line -> new Library(line.group(1), line.group(2)))
                .toList();

        Set<String> packages = foreignPackages(file);

        assertThat(packages).isNotEmpty();
        assertThat(packages.stream().filter(name -> libraries.stream().noneMatch(each -> each.covers(name))))
                .as("packages that the artifact's notices do not list")
                .isEmpty();
        assertThat(libraries)
                .filteredOn(each -> packages.stream().anyMatch(each::covers))
                .allMatch(each -> PHRASE_OF_LICENSE.containsKey(each.license), "has a known licence")
                .allMatch(each -> texts.contains(PHRASE_OF_LICENSE.get(each.license)), "has its licence text");
    }

    private static String legalTexts(Path archive) throws IOException {
        StringBuilder texts = new StringBuilder();
        try (FileSystem zip = FileSystems.newFileSystem(archive)) {
            for (Path file : filesOf(zip)) {
                if (file.toString().contains("LICENSE") || file.toString().contains("NOTICE")) {
                    texts.append(new String(Files.readAllBytes(file), UTF_8)).append('\n');
                }
            }
        }
        return texts.toString();
    }

    /** Includes those of nested archives. */
    private static Set<String> foreignPackages(Path archive) throws IOException {
        Set<String> packages = new TreeSet<>();
        try (FileSystem zip = FileSystems.newFileSystem(archive)) {
            for (Path file : filesOf(zip)) {
                String name = file.toString().replaceFirst("^/(META-INF/versions/\\d+/)?", "");
                if (name.endsWith(".jar") || name.endsWith(".rar")) {
                    packages.addAll(foreignPackages(file));
                } else if (name.endsWith(".class") && name.contains("/") && !name.startsWith("io/corduroy/")) {
                    packages.add(name.substring(0, name.lastIndexOf('/')).replace('/', '.'));
                }
            }
        }
        return packages;
    }

    private static List<Path> filesOf(FileSystem zip) throws IOException {
        try (Stream<Path> all = Files.walk(zip.getPath("/"))) {
            return all.filter(Files::isRegularFile).toList();
        }
    }
}

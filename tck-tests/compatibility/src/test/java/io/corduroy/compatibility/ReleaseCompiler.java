package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.Deflater;

/**
 * Makes one jar of all shipped classes of a source tree, with a single call of javac. The tree is compiled and runs with this
 * build's third-party libraries, which the manifest names.
 */
final class ReleaseCompiler {
    private static final String SOURCES = "/src/main/java/";
    private static final String RESOURCES = "/src/main/resources/";

    private ReleaseCompiler() {}

    static void compile(Path root, String version, Path jar) throws IOException {
        List<String> libraries = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry ->
                        entry.endsWith(".jar") && !new File(entry).getName().startsWith("corduroy"))
                .toList();
        List<Path> files = filesIn(root);
        Path classes = Files.createTempDirectory(root, "classes");
        List<String> arguments = new ArrayList<>(List.of("--release", "17", "-encoding", "UTF-8", "-proc:none"));
        arguments.addAll(List.of("-d", classes.toString(), "-cp", String.join(File.pathSeparator, libraries)));
        for (Path file : files) {
            String name = "/" + slashed(root.relativize(file));
            if (name.contains("/src/test/")) {
                continue;
            }
            if (name.contains(SOURCES) && name.endsWith(".java")) {
                arguments.add(file.toString());
            } else if (name.contains(RESOURCES)) {
                append(file, classes.resolve(name.substring(name.indexOf(RESOURCES) + RESOURCES.length())));
            }
        }
        StringWriter output = new StringWriter();
        int status = ToolProvider.findFirst("javac")
                .orElseThrow()
                .run(new PrintWriter(output), new PrintWriter(output), arguments.toArray(String[]::new));
        assertThat(status).as("%s", output).isZero();
        Path versionFile = classes.resolve("io/corduroy/client/config/version.txt"); // the only filtered resource
        if (Files.exists(versionFile)) {
            Files.writeString(versionFile, version);
        }
        pack(classes, libraries, version, jar);
    }

    /** Several modules provide the same service. */
    private static void append(Path resource, Path target) throws IOException {
        Files.createDirectories(target.getParent());
        Files.write(target, Files.readAllBytes(resource), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private static void pack(Path classes, List<String> libraries, String version, Path jar) throws IOException {
        Manifest manifest = new Manifest();
        Attributes main = manifest.getMainAttributes();
        main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        main.put(Attributes.Name.MAIN_CLASS, "io.corduroy.cli.Main");
        main.put(Attributes.Name.IMPLEMENTATION_VERSION, version);
        main.put(
                Attributes.Name.CLASS_PATH,
                libraries.stream().map(each -> Path.of(each).toUri().toString()).collect(Collectors.joining(" ")));
        Files.createDirectories(jar.getParent());
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            out.setLevel(Deflater.NO_COMPRESSION);
            for (Path file : filesIn(classes)) {
                out.putNextEntry(new JarEntry(slashed(classes.relativize(file))));
                Files.copy(file, out);
            }
        }
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static String slashed(Path path) {
        return path.toString().replace(File.separatorChar, '/');
    }
}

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
 * Makes one jar of all shipped classes of a source tree, with a single call of javac. The tree is compiled and runs with its
 * own third-party libraries, which the manifest names.
 */
final class ReleaseCompiler {
    private static final String SOURCES = "/src/main/java/";
    private static final String RESOURCES = "/src/main/resources/";

    private ReleaseCompiler() {}

    static void compile(Path root, String version, Path jar) throws IOException, InterruptedException {
        List<Path> files = filesIn(root);
        ReleaseLibraries libraries = ReleaseLibraries.resolve(root, jar.getParent());
        String classPath = Stream.concat(libraries.ofCommand().stream(), libraries.ofStarter().stream())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        Path classes = Files.createTempDirectory(root, "classes");
        List<String> arguments = new ArrayList<>(List.of("--release", "17", "-encoding", "UTF-8", "-proc:none"));
        arguments.addAll(List.of("-d", classes.toString(), "-cp", classPath));
        arguments.add("-XDstringConcat=inline"); // a command then starts sooner
        for (Path file : files) {
            String name = "/" + slashed(root.relativize(file));
            if (!isCompiled(root.relativize(file))) {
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
        pack(classes, libraries.ofCommand(), version, jar);
    }

    /** Whether a file belongs to a compiled module. The extensions for application servers would need those servers. */
    static boolean isCompiled(Path file) {
        return !file.startsWith("ra-adapter") || file.startsWith("ra-adapter/adapter");
    }

    /** Several modules provide the same service. */
    private static void append(Path resource, Path target) throws IOException {
        Files.createDirectories(target.getParent());
        Files.write(target, Files.readAllBytes(resource), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private static void pack(Path classes, List<Path> libraries, String version, Path jar) throws IOException {
        Manifest manifest = new Manifest();
        Attributes main = manifest.getMainAttributes();
        main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        main.put(Attributes.Name.MAIN_CLASS, "io.corduroy.cli.Main");
        main.put(Attributes.Name.IMPLEMENTATION_VERSION, version);
        // With relative paths, the libraries' classes can be in a class data archive.
        main.put(
                Attributes.Name.CLASS_PATH,
                libraries.stream()
                        .map(each -> slashed(jar.getParent().relativize(each)))
                        .collect(Collectors.joining(" ")));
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

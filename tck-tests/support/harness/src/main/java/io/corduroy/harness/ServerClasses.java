package io.corduroy.harness;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The JVM options for a child process's class path. */
final class ServerClasses {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    private ServerClasses() {}

    static List<String> ofThisVm() {
        return List.of("-cp", CLASS_PATH);
    }

    /** A {@code corduroy.jar}, and its class data archive if it has one. */
    static List<String> ofJar(Path jar) {
        File archive = jar.resolveSibling("corduroy.jsa").toFile();
        return archive.isFile() ? withArchive(archive, jar.toString()) : List.of("-cp", jar.toString());
    }

    /** The packaged server and its class data archive, which halves a start, if this build has made them. */
    static List<String> fastest() {
        List<File> entries = Stream.of(CLASS_PATH.split(File.pathSeparator, -1))
                .map(File::new)
                .toList();
        for (File entry : entries) {
            File jar = new File(entry.getParentFile(), "corduroy.jar");
            File archive = new File(entry.getParentFile(), "corduroy.jsa");
            if (entry.getName().startsWith("corduroy-cli-")
                    && archive.isFile()
                    && archive.lastModified() >= entry.lastModified()) {
                List<File> path = new ArrayList<>(List.of(jar));
                entries.stream().filter(File::isDirectory).forEach(path::add); // the tests' classes and resources
                return withArchive(
                        archive, path.stream().map(File::toString).collect(Collectors.joining(File.pathSeparator)));
            }
        }
        return ofThisVm();
    }

    /** The JVM ignores an archive that does not match the class path. */
    private static List<String> withArchive(File archive, String classPath) {
        return List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:cds*=off", "-cp", classPath);
    }
}

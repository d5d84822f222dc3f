package io.corduroy.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Reads the sources, because the tests of other modules are not on this class path. */
class PortsTest {

    /** A server socket that is opened only to report its port, or that the port was free. */
    private static final Pattern FIND_THEN_CLOSE = Pattern.compile(
            "try \\(\\w+ (\\w+) = new ServerSocket\\([^{]*\\{[^;{]*\\b\\1\\.(getLocalPort|isBound)\\(\\)[^;{]*;\\s*}");

    @Test
    void recognizesAPortThatIsFoundAndClosed() {
        String open = "try (ServerSocket free = new " + "ServerSocket(0)) {\n";

        assertThat(open + "return free.getLocalPort();\n}").containsPattern(FIND_THEN_CLOSE);
        assertThat(open + "connect(free.getLocalPort());\nfree.accept();\n}").doesNotContainPattern(FIND_THEN_CLOSE);
    }

    @Test
    void everyPortThatIsBoundLaterComesFromLocalPorts() throws IOException {
        List<Path> sources = sources();
        List<Path> offenders = new ArrayList<>();
        for (Path source : sources) {
            if (!source.endsWith("LocalPortsTest.java")
                    && FIND_THEN_CLOSE.matcher(Files.readString(source)).find()) {
                offenders.add(source);
            }
        }

        assertThat(sources).anyMatch(source -> source.endsWith("BrokerProcess.java"));
        assertThat(offenders).as("sources that should call LocalPorts.reserve").isEmpty();
    }

    private static List<Path> sources() throws IOException {
        List<Path> sources = new ArrayList<>();
        Files.walkFileTree(Path.of("../../.."), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return folder.endsWith("target") || folder.endsWith(".git")
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".java")) {
                    sources.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return sources;
    }
}

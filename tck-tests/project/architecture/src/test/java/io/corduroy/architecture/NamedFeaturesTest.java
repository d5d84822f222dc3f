package io.corduroy.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads the sources, because the compiler inlines the constants of levels and versions. */
class NamedFeaturesTest {
    private static final String NUMBER = "\\b(ClusterLevel\\.|ProtocolVersion\\.)?[LV]\\d\\b";
    private static final String OPERATOR = "\\s([<>]=?|[=!]=)\\s+";
    private static final Pattern COMPARISON = Pattern.compile(OPERATOR + NUMBER + "|" + NUMBER + OPERATOR);

    @Test
    void levelsAndVersionsAreComparedOnlyThroughNamedFeatures() throws IOException {
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> modules = Files.list(Path.of("../../../jms-provider"))) {
            for (Path root : modules.map(each -> each.resolve("src/main/java"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> files = Files.walk(root)) {
                    files.filter(Files::isRegularFile).forEach(sources::add);
                }
            }
        }
        List<Path> comparing = new ArrayList<>();
        for (Path source : sources) {
            String text = Files.readString(source);
            if ((text.contains("ClusterLevel") || text.contains("ProtocolVersion"))
                    && COMPARISON.matcher(text).find()) {
                comparing.add(source);
            }
        }

        assertThat(sources).anyMatch(source -> source.endsWith("Journal.java"));
        assertThat(comparing).as("files that should ask Feature or WireFeature").isEmpty();
    }
}

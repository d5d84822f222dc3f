package io.corduroy.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads the sources, because the compiler inlines the constants of levels and versions. */
class NamedFeaturesTest {
    private static final PathMatcher SOURCES = FileSystems.getDefault().getPathMatcher("glob:**/src/main/java/**");
    private static final String NUMBER = "\\b(ClusterLevel\\.|ProtocolVersion\\.)?[LV]\\d\\b";
    private static final String OPERATOR = "\\s([<>]=?|[=!]=)\\s+";
    private static final Pattern COMPARISON = Pattern.compile(OPERATOR + NUMBER + "|" + NUMBER + OPERATOR);

    @Test
    void levelsAndVersionsAreComparedOnlyThroughNamedFeatures() throws IOException {
        List<Path> sources;
        try (Stream<Path> files = Files.find(
                Path.of("../../../jms-provider"),
                Integer.MAX_VALUE,
                (path, attributes) -> attributes.isRegularFile() && SOURCES.matches(path))) {
            sources = files.toList();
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
        assertThat(sources).anyMatch(source -> source.endsWith("ClientEngine.java"));
        assertThat(comparing).as("files that should ask Feature or WireFeature").isEmpty();
    }
}

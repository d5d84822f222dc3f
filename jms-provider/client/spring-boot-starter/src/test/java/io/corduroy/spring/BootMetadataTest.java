package io.corduroy.spring;

import static io.corduroy.spring.Start.file;
import static io.corduroy.spring.Start.variables;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.env.PropertySource;
import org.yaml.snakeyaml.Yaml;

/** Every Artemis and ActiveMQ key in the configuration metadata of Boot 2.7, 3 and 4 has a rule. */
@Tag("slow")
class BootMetadataTest {

    private static final String UNKNOWN = "is not a key that the Corduroy starter knows";

    /** The keys with their types. */
    private static Map<String, String> metadata() throws IOException {
        Map<String, String> types = new TreeMap<>();
        try (Stream<Path> files = Files.list(Path.of("target/boot"))) {
            List<Path> jars = files.toList();
            assertThat(jars).hasSizeGreaterThanOrEqualTo(4);
            for (Path jar : jars) {
                try (FileSystem content = FileSystems.newFileSystem(jar)) {
                    String text = Files.readString(content.getPath("META-INF/spring-configuration-metadata.json"));
                    // JSON is YAML, but this parser lacks the escaped slash.
                    Map<String, List<Map<String, Object>>> json = new Yaml().load(text.replace("\\/", "/"));
                    List<Map<String, Object>> keys = json.getOrDefault("properties", List.of()).stream()
                            .filter(key -> String.valueOf(key.get("name")).matches("spring\\.(artemis|activemq)\\..*"))
                            .toList();
                    assertThat(keys).as("keys in %s", jar).hasSizeGreaterThan(15);
                    keys.forEach(key -> types.put(String.valueOf(key.get("name")), String.valueOf(key.get("type"))));
                }
            }
        }
        return types;
    }

    static Stream<Arguments> keysWithValues() throws IOException {
        return metadata().entrySet().stream()
                .flatMap(key -> valuesOf(key.getValue()).map(value -> Arguments.of(key.getKey(), value)));
    }

    private static Stream<String> valuesOf(String type) {
        if (type.endsWith("Boolean")) {
            return Stream.of("true", "false");
        }
        return type.endsWith("Mode") ? Stream.of("native", "EMBEDDED") : Stream.of(type.contains("String") ? "a" : "7");
    }

    private static List<PropertySource<?>> spellings(String key, String value) {
        String camel = Pattern.compile("-(.)")
                .matcher(key)
                .replaceAll(dash -> dash.group(1).toUpperCase(Locale.ROOT));
        String variable = key.toUpperCase(Locale.ROOT).replace('.', '_');
        return List.of(
                file(key + "=" + value),
                file(camel + "=" + value),
                file(key.replace('-', '_') + "=" + value),
                variables(variable.replace("-", "") + "=" + value),
                variables(variable.replace('-', '_') + "=" + value));
    }

    @ParameterizedTest
    @MethodSource("keysWithValues")
    void aKeyIsAppliedWarnedOfOrRefusedInEverySpelling(String key, String value) {
        for (PropertySource<?> rest : List.of(
                file(),
                file("corduroy.url=corduroy://localhost:9750"),
                file("corduroy.url=corduroy:embedded:"),
                file("corduroy.embedded.data-directory=data"))) {
            for (PropertySource<?> source : spellings(key, value)) {
                assertThat(Start.with(source, rest).lines())
                        .as("%s with %s", source.getSource(), rest.getSource())
                        .anyMatch(line -> line.matches("\\w+ " + Pattern.quote(key) + " .*"))
                        .noneMatch(line -> line.contains(UNKNOWN));
            }
        }
    }

    @Test
    void aKeyWithoutARuleIsReportedAsUnknown() {
        for (PropertySource<?> source : spellings("spring.artemis.embedded.new-key", "a")) {
            assertThat(Start.with(source).lines())
                    .singleElement()
                    .asString()
                    .startsWith("WARN spring.artemis.embedded.new")
                    .contains(UNKNOWN);
        }
        assertThat(Start.with("spring.artemis.broker.url=a").text()).contains(UNKNOWN);
    }
}

package io.corduroy.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class YamlNestingTest {
    @ParameterizedTest
    @ValueSource(strings = {"[", "{a: ", "- ", "? "})
    void refusesDeepNestingWithItsLine(String opening) {
        assertThatThrownBy(() -> ConfigFile.parse("deep.yaml", "a:\n  " + opening.repeat(20_000)))
                .isInstanceOf(ConfigException.class)
                .hasMessage("deep.yaml:2: more than 32 mappings and lists are nested");
    }

    @Test
    void countsDepthAndNotSiblings() {
        String yaml = "destinations:\n  rules:\n" + "    - match: a\n".repeat(100);

        assertThat(ConfigFile.parse("wide.yaml", yaml).rules()).hasSize(100);
    }
}

package io.corduroy.selector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Names of AMQP and STOMP headers that are no Java identifiers. */
class ForeignNamesTest {
    private static final Map<String, Object> MESSAGE = Map.of(
            "order-kind", "rush", "x.y z", 2, "and", true, "a\"b", 1, "a", 5, "b", 3, "a-b", "7", "JMSPriority", 4);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"order-kind\" = 'rush'",
                "'rush' = \"order-kind\"",
                "\"order-kind\" IN ('rush') AND \"order-kind\" LIKE 'r%' AND \"other-kind\" IS NULL",
                "\"x.y z\" + \"a\"\"b\" = b",
                "\"and\" AND \"JMSPriority\" = 4",
                "\"a\" <> \"b\" AND a > \"b\" AND a <> (\"b\")",
                "hyphenated_props:order-kind = 'rush' AND a - b = 2 AND a-b = '7'",
                "hyphenated_props:convert_string_expressions:a-b = 7",
                "convert_string_expressions:hyphenated_props:a-b = 7",
                "hyphenated_props:no_hyphenated_props:a-b = 2",
                "convert_string_expressions:no_convert_string_expressions:NOT (\"a-b\" = 7)"
            })
    void matchAndAreNewerThanRelease4(String text) throws SelectorException {
        Selector selector = Selector.parse(text);

        assertThat(selector.matches(MESSAGE::get)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a-b = 2", "convert_string_expressions:a-b = 2", "b <> '\"a\"' OR a = 5"})
    void storedSelectorsKeepTheirMeaning(String text) throws SelectorException {
        Selector selector = Selector.parse(text);

        assertThat(selector.matches(MESSAGE::get)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "kind = \"rush\"|a string is written in single quotes",
                "\"kind = 1|unterminated name",
                "\"\" = 1|empty name",
                "\"JMSDestination\" = 'q'|header fields that selectors may name"
            })
    void mistakesAreRefused(String text, String advice) {
        assertThatThrownBy(() -> Selector.parse(text)).hasMessageContaining(advice);
    }
}

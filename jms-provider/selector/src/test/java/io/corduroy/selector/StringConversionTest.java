package io.corduroy.selector;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StringConversionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            s > 10                   | 12                   | TRUE
            s > 10                   | 9                    | FALSE
            10 < s                   | 10.5                 | TRUE
            s = n + 3                | +010                 | TRUE
            s = -1500                | -1.5e3               | TRUE
            s = 9223372036854775806  | 9223372036854775807  | FALSE
            s > 9223372036854775807  | 99223372036854775807 | TRUE
            s BETWEEN 1 AND n        | 7                    | TRUE
            s NOT BETWEEN 1 AND n    | 7                    | FALSE
            s NOT BETWEEN 1 AND n    | 0                    | TRUE
            s > 0 OR s <= 0          | 1d                   | FALSE
            s > 0 OR s <= 0          | ""                   | FALSE
            s = TRUE                 | True                 | TRUE
            s = FALSE                | no                   | TRUE
            s = '7'                  | 07                   | FALSE
            n = '7'                  | any                  | TRUE
            (s > 1 AND s < 3) = TRUE | 2                    | TRUE
            s > unset                | 1                    | UNKNOWN
            """)
    void aStringTakesTheTypeOfTheOtherSide(String text, String value, Truth expected) throws SelectorException {
        Selector selector = parse(text);
        MessageView message = Messages.message("s", value, "n", 7);
        Evaluation sliced = selector.begin();
        while (!sliced.isDone()) {
            sliced.advance(message, 1);
        }

        assertThat(selector.evaluate(message)).isEqualTo(expected);
        assertThat(sliced.isMatch()).isEqualTo(expected == Truth.TRUE);
    }

    @Test
    void onlyPlainTextIsLookedUpInAnIndex() throws SelectorException {
        assertThat(parse("a = 7 AND b = '7' AND c = 'true' AND d = 'ada'").requiredValues())
                .extracting(RequiredValues::identifier)
                .containsExactly("d");
    }

    @Test
    void manyConversionsAreInterrupted() throws SelectorException {
        Selector selector = parse("s = 1 OR ".repeat(5_000) + "FALSE");
        Evaluation sliced = selector.begin();
        sliced.advance(Messages.message("s", "2"), 100 * StringConversion.COST);

        assertThat(sliced.isDone()).isFalse();
        assertThat(selector.cost(0)).isGreaterThan(5_000L * StringConversion.COST);
    }

    private static Selector parse(String text) throws SelectorException {
        return Selector.parse(Selector.CONVERT_STRINGS + text);
    }
}

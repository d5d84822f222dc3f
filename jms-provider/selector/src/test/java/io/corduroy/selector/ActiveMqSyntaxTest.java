package io.corduroy.selector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Classic and Artemis accept beyond the specification. */
class ActiveMqSyntaxTest {
    private static final Map<String, Object> MESSAGE = Map.of("a", 7, "JMSOther", "x", "text", "/* -- % */");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a % 2 = 1",
                "JMSOther + '-' + a = 'x-7'",
                "'x8' = '' + JMSOther + (a + 1)",
                "JMSOther + JMSOther = 'x' + '' + 'x'",
                "'ab' + 'c' <> 'a' + 'bd'",
                "JMSOther + a + text LIKE '%x7_*%/'",
                "'x' + unset IS NULL",
                "JMSReplyTo IS NULL",
                "JMSDeliveryTime IS NULL",
                "NULL OR TRUE",
                "(NOT NULL) IS NULL",
                "'abc' LIKE '%b%'",
                "2 <> TRUE",
                "NOT (2 = TRUE)",
                "a < 1e999",
                "0 = 1e-999",
                "JMSOther LIKE 'x' ESCAPE 'x'",
                "a = 7and TRUE",
                "a = 7 = TRUE",
                "a > 1 = TRUE",
                "TRUE = a > 1",
                "-a % 2 = -1",
                "1 + a % 4 * 2 = 7",
                "a % 2.5 = 2",
                "9007199254740993 % 2 = 1",
                "a % 0 IS NULL",
                "a = 7 --1\n",
                "a = -- it's\r\n 7",
                "/* a */ a /**/ = 7",
                "JMSOther = 'x'",
                "'x' IS NOT NULL",
                "unset + 1 IS NULL"
            })
    void matchesAndIsMarked(String text) throws SelectorException {
        Selector selector = Selector.parse(text);

        assertThat(selector.matches(MESSAGE::get)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "text = '/* -- % */'\n",
                "\na = --7",
                "(JMSType) IS NULL",
                "(a > 1) = (a = 7)",
                "a > 0_0.0",
                "NOT (text + text <> '')",
                "JMS_a IS NULL AND JMSXa IS NULL"
            })
    void whatEarlierReleasesParseIsNotMarked(String text) throws SelectorException {
        Selector selector = Selector.parse(text);

        assertThat(selector.matches(MESSAGE::get)).isTrue();
    }

    @Test
    void remaindersAreLimited() throws SelectorException {
        String most = "7 = a" + " % 9".repeat(Selector.MAX_REMAINDERS);

        assertThat(Selector.parse(most).matches(MESSAGE::get)).isTrue();
        assertThatThrownBy(() -> Selector.parse(most + " % 9")).hasMessageContaining("more than 200 % operators");
    }

    @Test
    void joinsAndChainedComparisonsAreLimited() throws SelectorException {
        String joins = "text <> ''" + " + a".repeat(Selector.MAX_JOINS);
        String chain = "a = 7" + " = TRUE".repeat(Selector.MAX_DEPTH);

        assertThat(Selector.parse(joins + " AND " + chain).matches(MESSAGE::get))
                .isTrue();
        assertThatThrownBy(() -> Selector.parse(joins + " + a")).hasMessageContaining("more than 16 + operators");
        assertThatThrownBy(() -> Selector.parse(chain + " = TRUE")).hasMessageContaining("more than 200 chained");
    }

    /** Java 17 prints 2.0E23 as 1.9999999999999998E23. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "2.0E23",
                "0.001",
                "1.0E-4",
                "100.0",
                "-5.25",
                "1.0E7",
                "4.9E-324",
                "-0.0",
                "0.1f",
                "0.30000000000000004"
            })
    void aJoinedNumberHasTheSameDigitsOnEveryJava(String number) {
        assertThat(Messages.evaluate("'' + " + number + " = '" + number.replace("f", "") + "'"))
                .isEqualTo(Truth.TRUE);
    }

    @Test
    void aSearchInJoinedStringsIsSlicedAndWithinItsCost() throws SelectorException {
        String value = "a".repeat(10_000);
        Selector selector = Selector.parse("s + ".repeat(Selector.MAX_JOINS) + "'b' LIKE '%a_b%'");
        Evaluation evaluation = selector.begin();
        long total = 0;

        while (!evaluation.isDone()) {
            long work = evaluation.advance(name -> value, 1_000);
            assertThat(work).isBetween(1L, 1_100L);
            total += work;
        }

        assertThat(evaluation.isMatch()).isTrue();
        assertThat(total).isLessThan(selector.cost(value.length()));
    }
}

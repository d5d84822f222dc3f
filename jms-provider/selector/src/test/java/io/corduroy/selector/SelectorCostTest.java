package io.corduroy.selector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // a quadratic LIKE needs far longer
@Tag("slow")
class SelectorCostTest {
    private static final String EMOJI = "\uD83D\uDE00";

    private final Random random = new Random(1);

    @Test
    void likeAgreesWithRegularExpressionsWholeAndInSlices() throws SelectorException {
        for (int i = 0; i < 20_000; i++) {
            check(draw(9, "a", "a", "b", EMOJI, "%", "%", "_"), draw(12, "a", "a", "b", EMOJI));
        }
    }

    @Test
    void segmentsMaySpanSeveralWordsOfBits() throws SelectorException {
        int matches = 0;
        for (int i = 0; i < 500; i++) {
            String text = draw(400, "a", "b", "c");
            StringBuilder pattern = new StringBuilder("%");
            text.chars()
                    .forEach(c -> pattern.append(
                            random.nextInt(150) == 0
                                    ? '%'
                                    : random.nextInt(4) == 0 ? '_' : random.nextInt(300) == 0 ? 'a' : (char) c));
            matches += check(pattern + "%", draw(70, "a", "b") + text + draw(3, "a")) ? 1 : 0;
        }
        assertThat(matches).isBetween(100, 450);
    }

    @Test
    void anyCombinationGivesTheSameResultInSlices() throws SelectorException {
        String[] predicates = {
            "s LIKE '%ab%'", "t NOT LIKE '%a_b%'", "s = t", "s <> u", "u LIKE '%a%'", "(s = t) = (t LIKE '%b%a%')"
        };
        for (int i = 0; i < 5_000; i++) {
            StringBuilder text = new StringBuilder(predicates[random.nextInt(predicates.length)]);
            for (int more = 0; more < 4; more++) {
                text.insert(0, random.nextBoolean() ? "(" : "NOT (")
                        .append(random.nextBoolean() ? ") OR " : ") AND ")
                        .append(predicates[random.nextInt(predicates.length)]);
            }
            Selector selector = Selector.parse(text.toString());
            MessageView message = Map.of("s", draw(4, "a", "b"), "t", draw(4, "a", "b"))::get;

            assertThat(inSlices(selector, message)).as(selector.text()).isEqualTo(selector.matches(message));
        }
    }

    @Test
    void likeIsLinearInTheText() throws SelectorException {
        MessageView message = Map.of("s", "a".repeat(20_000_000))::get;

        assertThat(Selector.parse("s LIKE '%" + "a".repeat(60_000) + "b'").matches(message))
                .isFalse();
        assertThat(Selector.parse("s LIKE '%" + "a".repeat(60_000) + "b%'").matches(message))
                .isFalse();
    }

    @Test
    void aSliceKeepsToItsWork() throws SelectorException {
        MessageView message = Map.of("s", "a".repeat(20_000), "t", "a".repeat(19_999) + "b")::get;
        Selector selector =
                Selector.parse("s LIKE '%" + "a_".repeat(1_000) + "b%'" + " OR s LIKE '%b%' OR s = t".repeat(50));
        Evaluation evaluation = selector.begin();

        long total = 0;
        while (!evaluation.isDone()) {
            long work = evaluation.advance(message, 50_000);
            assertThat(work).isLessThanOrEqualTo(70_000);
            total += work;
        }

        assertThat(total).isBetween(3_000_000L, selector.cost(40_000));
        assertThat(evaluation.isMatch()).isFalse();
    }

    private boolean check(String pattern, String text) throws SelectorException {
        Selector selector = Selector.parse("s LIKE '" + pattern + "'");
        MessageView message = Map.of("s", text)::get;
        boolean expected = text.matches(pattern.replace("_", ".").replace("%", ".*"));

        assertThat(selector.matches(message)).as("%s on %s", pattern, text).isEqualTo(expected);
        assertThat(selector.matches(message)).as("again").isEqualTo(expected);
        assertThat(inSlices(selector, message))
                .as("%s on %s, in slices", pattern, text)
                .isEqualTo(expected);
        return expected;
    }

    private boolean inSlices(Selector selector, MessageView message) {
        Evaluation evaluation = selector.begin();
        while (!evaluation.isDone()) {
            evaluation.advance(message, 1 + random.nextInt(20));
        }
        return evaluation.isMatch();
    }

    private String draw(int most, String... parts) {
        return Stream.generate(() -> parts[random.nextInt(parts.length)])
                .limit(random.nextInt(most + 1))
                .collect(Collectors.joining());
    }
}

package io.corduroy.protocol.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // a backtracking matcher never returns
class NamePatternTest {
    private final Random random = new Random(1);

    @Test
    void globsAgreeWithRegularExpressions() {
        for (int i = 0; i < 20_000; i++) {
            String glob = draw("", 8, "a", "a", "b", "*");
            String name = draw("", 10, "a", "a", "b");

            assertThat(NamePattern.of(glob).matches(name))
                    .as("%s on %s", glob, name)
                    .isEqualTo(name.matches(glob.replace("*", ".*")));
            assertThat(NamePattern.containing(glob).matches(name)).isEqualTo(name.contains(glob));
        }
    }

    @Test
    void topicPatternsAgreeWithRegularExpressions() throws InvalidArgumentException {
        for (int i = 0; i < 20_000; i++) {
            String pattern = draw(".", 3, "a", "b", "*", "#") + "." + draw(".", 3, "a", "?", "*", "*") + "."
                    + draw(".", 1, "a", "#", "#");
            String name = draw(".", 9, "a", "a", "b", "?", "*", "");
            String regex = ("." + pattern)
                    .replace("?", "[?]")
                    .replace(".*", "/[^/]*")
                    .replace(".#", "(/[^/]*)*")
                    .replace('.', '/');

            assertThat(TopicPattern.parse(pattern).matches(name))
                    .as("%s on %s", pattern, name)
                    .isEqualTo(("." + name).replace('.', '/').matches(regex));
        }
    }

    @Test
    void doesNotBacktrack() {
        String name = "a".repeat(4_000_000);

        assertThat(NamePattern.of("*".repeat(60_000) + "x").matches(name)).isFalse();
        assertThat(NamePattern.of("*a".repeat(30_000) + "*x*").matches(name)).isFalse();
        assertThat(NamePattern.of("*" + "a".repeat(2_000_000) + "x*").matches(name))
                .isFalse();
    }

    private String draw(String separator, int most, String... parts) {
        return Stream.generate(() -> parts[random.nextInt(parts.length)])
                .limit(random.nextInt(most + 1))
                .collect(Collectors.joining(separator));
    }
}

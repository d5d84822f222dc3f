package io.corduroy.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.routing.TopicPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Patterns against a naive matcher, and rights on patterns against the rights on each topic. */
class WildcardRightsTest {
    private static final List<String> NAMES = dotted(List.of("a", "b", "ab", "x"), 4);
    private static final List<String> PATTERNS = dotted(List.of("a", "b", "*", "#"), 3);

    private static List<String> dotted(List<String> words, int maxLength) {
        List<String> all = new ArrayList<>(words);
        if (maxLength > 1) {
            dotted(words, maxLength - 1).forEach(rest -> words.forEach(word -> all.add(word + "." + rest)));
        }
        return all;
    }

    private static List<String> matching(String pattern) {
        String regex = Stream.of(pattern.split("\\.", -1))
                .map(word -> word.equals("#") ? "(\\.\\w+)*" : word.equals("*") ? "\\.\\w+" : "\\." + word)
                .collect(Collectors.joining());
        Predicate<String> matches = Pattern.compile(regex).asMatchPredicate();
        return NAMES.stream().filter(name -> matches.test("." + name)).toList();
    }

    @Test
    void matchesLikeARegularExpression() throws Exception {
        for (String pattern : PATTERNS) {
            assertThat(NAMES.stream()
                            .filter(TopicPattern.parse(pattern)::matches)
                            .toList())
                    .as(pattern)
                    .isEqualTo(matching(pattern));
        }
    }

    @Test
    void aPatternIsPermittedExactlyIfAllItsTopicsAre() throws Exception {
        for (String pattern : PATTERNS) {
            List<String> topics = matching(pattern);
            for (String grants : List.of(
                    "*", "a*", "a.*", "a a.*", "*.b", "a.*.b", "a.b", "*.*", "a.a a.b", "corduroy.*", "queue:*")) {
                Permissions user = new Permissions(
                        new Subject("ada", Set.of(), false),
                        Stream.of(grants.split(" ", -1))
                                .map(grant -> new AccessPolicy.Entry("user:ada", "consume", grant))
                                .toList());
                boolean all = topics.stream()
                        .allMatch(
                                name -> user.has(Right.CONSUME, new DestinationName(DestinationName.Kind.TOPIC, name)));
                DestinationName wildcard = TopicPattern.parse(pattern).topic();

                assertThat(user.has(Right.CONSUME, wildcard))
                        .as("%s with %s", pattern, grants)
                        .isEqualTo(all);
                assertThat(user.sees(wildcard)).isEqualTo(all);
            }
        }
    }
}

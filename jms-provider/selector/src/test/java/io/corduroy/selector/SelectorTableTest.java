package io.corduroy.selector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Test;

/** The table against plain evaluation. */
class SelectorTableTest {
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final List<String> LITERALS = List.of(
            "0",
            "-0.0",
            "7",
            "7.0",
            "7.5",
            "7.5f",
            "0.1",
            "0.1f",
            "16777216",
            "16777217",
            "16777216f",
            "9007199254740993",
            "9007199254740992.0",
            "'7'",
            "''",
            "'x'",
            "TRUE",
            "FALSE");
    private static final List<Object> VALUES = List.of(
            0,
            -0.0,
            -0.0f,
            (byte) 7,
            (short) 7,
            7,
            7L,
            7f,
            7.0,
            7.5f,
            7.5,
            0.1,
            0.1f,
            16_777_216,
            16_777_217,
            16_777_217L,
            0x1p24f,
            9_007_199_254_740_993L,
            9_007_199_254_740_992L,
            0x1p53,
            0x1p53f,
            Double.NaN,
            "7",
            "",
            "x",
            true,
            false);

    private record Member(int number, Selector selector) {}

    @Property(tries = 200, shrinking = ShrinkingMode.OFF)
    void findsEveryMatchWhateverTheOrderOfAdding(@ForAll long seed) throws SelectorException {
        Random random = new Random(seed);
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            members.add(new Member(
                    i, Selector.parse((i % 10 == 0 ? Selector.CONVERT_STRINGS : "") + condition(random, 2))));
        }
        SelectorTable<Member> table = tableOf(members);
        Collections.shuffle(members, random);
        for (int i = 0; i < 10; i++) {
            table.remove(members.remove(i));
        }
        SelectorTable<Member> rebuilt = tableOf(members);

        for (int i = 0; i < 40; i++) {
            Map<String, Object> message = new HashMap<>();
            NAMES.stream()
                    .filter(any -> random.nextInt(5) > 0)
                    .forEach(name -> message.put(name, pick(VALUES, random)));
            List<Member> candidates = candidates(table, message);

            assertThat(candidates).doesNotHaveDuplicates().isSubsetOf(members).isEqualTo(candidates(rebuilt, message));
            if (message.values().stream().noneMatch(value -> RequiredValues.hashOf(value) == RequiredValues.ANY)) {
                assertThat(candidates).hasSizeLessThanOrEqualTo(table.mostVisited());
            }
            assertThat(members)
                    .as("%s", message)
                    .allMatch(each -> candidates.contains(each) || !each.selector.matches(message::get));
        }
        List.copyOf(members.subList(1, members.size())).forEach(table::remove);
        assertThat(table.mostVisited()).isEqualTo(1);
    }

    @Test
    void termsBeyondTheFourthAreLeftToTheEvaluation() throws SelectorException {
        Member member = new Member(0, Selector.parse("a = 1 AND b = 2 AND c = 3 AND d = 4 AND e = 5"));
        SelectorTable<Member> table = tableOf(List.of(member));

        assertThat(table.identifiers()).containsExactlyInAnyOrder("a", "b", "c", "d");
        assertThat(candidates(table, Map.of("a", 1, "b", 2, "c", 3, "d", 4, "e", 5)))
                .containsExactly(member);
        assertThat(member.selector.matches(Map.of("a", 1, "b", 2, "c", 3, "d", 4, "e", 6)::get))
                .isFalse();
    }

    private static SelectorTable<Member> tableOf(List<Member> members) {
        SelectorTable<Member> table = new SelectorTable<>(Member::selector, Comparator.comparingInt(Member::number));
        members.forEach(table::add);
        return table;
    }

    private static List<Member> candidates(SelectorTable<Member> table, Map<String, Object> message) {
        return Stream.concat(table.unindexed().stream(), table.lookUp(message::get).stream())
                .toList();
    }

    private static String condition(Random random, int depth) {
        String name = pick(NAMES, random);
        return switch (random.nextInt(depth == 0 ? 6 : 11)) {
            case 0, 1 -> name + " = " + pick(LITERALS, random);
            case 2 -> pick(LITERALS, random) + " = " + name;
            case 3 -> name + pick(List.of(" IN ('7', 'x')", " IN ('')", " NOT IN ('x')"), random);
            case 4 -> name + " <> " + pick(LITERALS, random);
            case 5 -> name + " IS NULL";
            case 6 -> "NOT (" + condition(random, depth - 1) + ")";
            case 7 -> "(" + condition(random, depth - 1) + " OR " + condition(random, depth - 1) + ")";
            default -> "(" + condition(random, depth - 1) + " AND " + condition(random, depth - 1) + ")";
        };
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}

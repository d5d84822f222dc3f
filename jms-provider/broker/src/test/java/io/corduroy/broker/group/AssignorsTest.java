package io.corduroy.broker.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.group.Assignors.Claim;
import io.corduroy.protocol.group.ConsumerHeartbeat.TopicSize;
import io.corduroy.protocol.group.MemberPartition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AssignorsTest {
    private static final List<String> TOPICS = List.of("a", "b", "c", "d");

    private final Random random = new Random(1);
    private int[] counts = {7, 7, 7, 7};

    @Test
    void uniformMovesTheFewestPartitionsThatBalanceEqualSubscribers() {
        for (int run = 0; run < 500; run++) {
            List<Claim> claims = draw(() -> TOPICS);
            int total = Arrays.stream(counts).sum();
            int least = total / claims.size();
            long mostKept = claims.stream()
                            .mapToInt(each -> Math.min(least, each.assigned().size()))
                            .sum()
                    + Math.min(
                            total % claims.size(),
                            claims.stream()
                                    .filter(each -> each.assigned().size() > least)
                                    .count());

            List<List<MemberPartition>> targets = assignors(claims).uniform();

            assertThat(targets).allMatch(each -> each.size() == least || each.size() == least + 1);
            assertThat(IntStream.range(0, claims.size())
                            .mapToLong(i -> targets.get(i).stream()
                                    .filter(claims.get(i).assigned()::contains)
                                    .count())
                            .sum())
                    .isEqualTo(mostKept);
        }
    }

    @Test
    void uniformGivesEachPartitionToOneSubscriberAndKeepsItsOwnResult() {
        for (int run = 0; run < 500; run++) {
            List<Claim> claims = draw(
                    () -> TOPICS.stream().filter(any -> random.nextBoolean()).toList());

            List<List<MemberPartition>> targets = assignors(claims).uniform();

            List<Claim> settled = IntStream.range(0, claims.size())
                    .mapToObj(i -> new Claim(claims.get(i).topics(), targets.get(i)))
                    .toList();
            assertThat(settled)
                    .allMatch(each ->
                            each.assigned().stream().map(MemberPartition::topic).allMatch(each.topics()::contains));
            assertThat(targets.stream().flatMap(List::stream))
                    .doesNotHaveDuplicates()
                    .hasSize(claims.stream()
                            .flatMap(each -> each.topics().stream())
                            .distinct()
                            .mapToInt(name -> counts[TOPICS.indexOf(name)])
                            .sum());
            assertThat(assignors(settled).uniform()).isEqualTo(targets);
        }
    }

    @Test
    void rangeGivesEqualNumbersToTheSameMember() {
        List<Claim> claims = Collections.nCopies(3, new Claim(List.of("a", "b"), List.of()));

        assertThat(assignors(claims).range())
                .map(all ->
                        all.stream().map(each -> each.topic() + each.index()).collect(Collectors.joining()))
                .containsExactly("a0a1a2b0b1b2", "a3a4b3b4", "a5a6b5b6");
    }

    private Assignors assignors(List<Claim> claims) {
        return new Assignors(claims, name -> new TopicSize(name, "", counts[TOPICS.indexOf(name)]));
    }

    private List<Claim> draw(Supplier<List<String>> subscription) {
        counts = random.ints(TOPICS.size(), 0, 20).toArray();
        List<Claim> claims = Stream.generate(() -> new Claim(subscription.get(), new ArrayList<>()))
                .limit(1 + random.nextInt(9))
                .toList();
        int holders = 1 + random.nextInt(claims.size() + 1);
        for (int topic = 0; topic < counts.length; topic++) {
            for (int index = 0; index < counts[topic]; index++) {
                int holder = random.nextInt(holders);
                if (holder < claims.size()) {
                    claims.get(holder).assigned().add(new MemberPartition(TOPICS.get(topic), "", index));
                }
            }
        }
        return claims;
    }
}

package io.corduroy.broker.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.group.GroupView;
import io.corduroy.protocol.routing.NamePattern;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KafkaNamesTest {
    @Test
    void matchesAsTryingEveryPatternWould() {
        Random random = new Random(1);
        Supplier<String> word = () ->
                Integer.toBinaryString(1 + random.nextInt(63)).substring(1).replace('0', '!');
        for (int round = 0; round < 2_000; round++) {
            List<AccessPolicy.Entry> grants = Stream.generate(() -> word.get() + (random.nextBoolean() ? "*" : ""))
                    .limit(6)
                    .map(pattern -> new AccessPolicy.Entry("user:ada", "use-group", pattern))
                    .toList();
            String name = word.get();

            assertThat(new KafkaNames(grants).contains(name))
                    .as("%s in %s", name, grants)
                    .isEqualTo(grants.stream()
                            .anyMatch(grant -> NamePattern.of(grant.value()).matches(name)));
        }
    }

    @Test
    void refusesPatternsThatWouldReserveNothing() {
        for (String pattern : List.of("", "*-eu", "a**", "group:billing", "a,b", "billing ")) {
            assertThatThrownBy(() -> KafkaNames.check(pattern)).hasMessageContaining("PREFIX*");
        }
    }

    /** These texts are a stored format. */
    @Test
    void storedRightsOnNamesGiveNoneOnDestinations() {
        for (String right : List.of(
                "use-group", "describe-group", "delete-group", "use-transactional-id", "describe-transactional-id")) {
            AccessPolicy policy = AccessPolicy.parse(1, "on\nuser:ada\t" + right + "\tshop*");
            Permissions ada = policy.permissionsOf(new Subject("ada", Set.of(), false));

            assertThat(Right.values())
                    .filteredOn(each -> ada.has(each, "shop-1"))
                    .extracting(Right::key)
                    .containsExactly(right);
            assertThat(ada.sees(new DestinationName(DestinationName.Kind.TOPIC, "shop-1")))
                    .isFalse();
        }
    }

    @Test
    void aRuleOnDestinationsReservesNoGroup() {
        AccessPolicy policy =
                AccessPolicy.parse(1, "on\nuser:ada\tconsume\t*\nuser:ada\tconsume\tgroup:g\nuser:bob\tconsume\tnews");
        Permissions bob = policy.permissionsOf(new Subject("bob", Set.of(), false));

        assertThat(GroupRules.denialToUse(bob, GroupView.empty("g"), GroupRules.Owner.SELF, "bob"))
                .isEmpty();
    }
}

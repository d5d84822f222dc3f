package io.corduroy.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** The options of another product's client in one history. */
record Options(List<Choice> chosen) {
    static final Options NONE = new Options(List.of());

    private static final Set<Effect> UNNOTICED =
            Set.of(Effect.NONE, Effect.SMALL_PREFETCH, Effect.TRANSACTED_INDIVIDUALLY);

    /** What an option changes for the application. */
    enum Effect {
        NONE,
        /** The application should not notice, but the client needs more credit early. */
        SMALL_PREFETCH,
        /** Nor should it notice that a transaction acknowledges each message by itself. */
        TRANSACTED_INDIVIDUALLY,
        /** Higher priorities pass in the client's buffer. */
        PRIORITIES,
        /** Later messages pass one that waits for its redelivery. */
        LATE_REDELIVERY,
        /** Automatic acknowledgments are sent in batches. */
        LAZY_ACKNOWLEDGMENT,
        /** The client gives up on a message after some deliveries. */
        LIMITED_DELIVERIES,
        /** A send returns before it is confirmed. */
        ASYNCHRONOUS_SEND,
        /** Listeners are not possible. */
        NO_LISTENERS,
        /** The same, because each {@code receive} asks the broker. */
        PULLS,
        /** The client reconnects, and suppresses what it takes for duplicates. */
        FAILOVER,
        /** Messages are redelivered after a delay, or {@code receive} may miss one that is on its way. */
        TIMING
    }

    /** Parameters of a URL. */
    record Choice(String query, Effect effect) {}

    /** Choices that exclude each other. One history in {@code oneIn} has one of them. */
    record Group(int oneIn, List<Choice> choices) {
        static Group of(int oneIn, Effect effect, String... queries) {
            return new Group(oneIn, List.of()).or(effect, queries);
        }

        Group or(Effect effect, String... queries) {
            List<Choice> more = new ArrayList<>(choices);
            List.of(queries).forEach(query -> more.add(new Choice(query, effect)));
            return new Group(oneIn, List.copyOf(more));
        }
    }

    /** Each group has its own random numbers, so that a new one does not change the others. */
    static Options draw(long seed, List<Group> groups) {
        List<Choice> chosen = new ArrayList<>();
        for (Group group : groups) {
            SplittableRandom random = new SplittableRandom(
                    seed * 31 + group.choices().get(0).query().hashCode());
            if (random.nextInt(group.oneIn()) == 0) {
                chosen.add(group.choices().get(random.nextInt(group.choices().size())));
            }
        }
        return new Options(List.copyOf(chosen));
    }

    /** Those that an application cannot notice. */
    Options withoutEffects() {
        return new Options(chosen.stream()
                .filter(each -> UNNOTICED.contains(each.effect()))
                .toList());
    }

    Options withFailover() {
        List<Choice> more = new ArrayList<>(chosen);
        more.add(new Choice("", Effect.FAILOVER));
        return has(Effect.FAILOVER) ? this : new Options(List.copyOf(more));
    }

    boolean has(Effect effect) {
        return chosen.stream().anyMatch(each -> each.effect() == effect);
    }

    /** To be appended to a URL that has a parameter already. */
    String query() {
        return chosen.stream()
                .filter(each -> !each.query().isEmpty())
                .map(each -> "&" + each.query())
                .collect(Collectors.joining());
    }

    @Override
    public String toString() {
        return (has(Effect.FAILOVER) ? "failover " : "")
                + query().replace('&', ' ').strip();
    }
}

package io.corduroy.simulation.application;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec.Kind;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import io.corduroy.simulation.application.Scenario.Role;
import io.corduroy.simulation.application.Scenario.SessionRole;
import io.corduroy.simulation.application.SessionPlan.Burst;
import io.corduroy.simulation.application.SessionPlan.Mode;
import io.corduroy.simulation.history.SubscriptionRecord;
import io.corduroy.simulation.script.Feature;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Ingredient;
import io.corduroy.simulation.world.Sizes;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * A topic with 1 to 300 durable subscriptions, some of which are offline while its publishers send. It remembers what has become
 * of each subscription, so that a restarted application goes on where the last one ended.
 */
final class Audience {
    private static final DestinationName TOPIC = new DestinationName(DestinationName.Kind.TOPIC, "topic 9");
    private static final int MOST = 300;

    private static final List<Absentees> ABSENTEES =
            List.of(Absentees.NEWEST, Absentees.OLDEST, Absentees.NEWEST, Absentees.ANY, Absentees.NEWEST);

    /** About how many deliveries the topic makes, whatever its size. */
    private static final int DELIVERIES = 1_200;

    private static final long LATEST_US = 3_000_000;

    private final World world;
    private final Chance chance;
    private final int size;
    private final int oneWithSelectorIn;
    private final boolean sendsAtOnce;
    private final int offline;
    private final Absentees absentees;
    private final Map<String, Member> members = new HashMap<>();
    private Consumer<Role> publisherStarter = role -> {};

    /** How many subscriptions are created at the start, and not later. */
    private int founders;

    private int created;

    /** Which subscriptions go offline as soon as they exist. */
    private enum Absentees {
        NEWEST,
        OLDEST,
        ANY
    }

    /** One durable subscription, across the restarts of its application. */
    static final class Member {
        /** Its place in the order of creation; -1 until that is confirmed. */
        int rank = -1;

        boolean offline;

        /** When it next comes, goes or is deleted. */
        long changeUs = Long.MAX_VALUE;

        /** Whether its next change is its deletion. */
        boolean doomed;

        /** Its deletion has been requested, so it is never opened again. */
        boolean ended;

        boolean deleted;
    }

    /**
     * Size, selectors and absentees take turns in cycles of 3, 2 and 5 runs, so that a few seeds meet most of their combinations.
     * The same seed has another turn on another number of partitions.
     */
    Audience(World world, int partitions) {
        this.world = world;
        chance = world.chance("audience on " + partitions);
        long turn = world.seed() / Feature.AUDIENCE_PERIOD + 7L * partitions;
        size = switch (Math.floorMod(turn, 3)) {
            case 0 -> chance.oneIn(2) ? chance.between(1, 64) : Sizes.around(chance.pick(List.of(32, 64)), chance);
            case 1 -> chance.between(65, 160);
            default -> chance.between(161, MOST);
        };
        oneWithSelectorIn = turn % 2 == 0 ? 0 : chance.pick(List.of(1, 2, size));
        absentees = ABSENTEES.get(Math.floorMod(turn, ABSENTEES.size()));
        int few = chance.between(1, 1 + size / 8);
        offline = chance.oneIn(4) ? size - few : few;
        sendsAtOnce = chance.oneIn(4);
    }

    /** The application that has all subscriptions. */
    Role subscribers() {
        List<SessionRole> sessions = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            sessions.add(subscriber("member " + i, oneWithSelectorIn > 0 && chance.oneIn(oneWithSelectorIn)));
        }
        return new Role("audience", -1, sessions, true, ApplicationKind.AUDIENCE, 1);
    }

    /** Sets what starts the publishers, which usually wait until the subscriptions exist. */
    void startPublishersBy(Consumer<Role> starter) {
        publisherStarter = starter;
    }

    private SessionRole subscriber(String name, boolean selective) {
        members.put(name, new Member());
        Mode mode = chance.pick(List.of(Mode.AUTO, Mode.AUTO, Mode.CLIENT, Mode.TRANSACTED));
        boolean late = world.has(Ingredient.LATE_SUBSCRIPTIONS) && founders > 0 && chance.oneIn(16);
        founders += late ? 0 : 1;
        SessionPlan plan = new SessionPlan(
                mode,
                List.of(),
                1,
                mode == Mode.AUTO ? 1 : chance.between(1, 3),
                2_000,
                false,
                false,
                200,
                late ? chance.between(0L, LATEST_US) : 0,
                Burst.NONE);
        ConsumerPlan consumer = new ConsumerPlan(
                TOPIC,
                chance.oneIn(4) ? Kind.SHARED_DURABLE : Kind.UNSHARED_DURABLE,
                name,
                OpenConsumer.Mode.SHARED,
                selective ? chance.between(0, 2 * Sender.COLOURS) : SubscriptionRecord.ALL_COLOURS,
                chance.pick(List.of(0, 1, 5, Sizes.PREFETCH, Sizes.PREFETCH)));
        return new SessionRole(plan, List.of(consumer));
    }

    private Role publisher(Mode mode) {
        int messages = Math.max(6, Math.min(100, DELIVERIES / size / 2));
        SessionPlan plan = new SessionPlan(
                mode,
                List.of(TOPIC),
                chance.between(1, 8),
                mode == Mode.AUTO ? 1 : chance.between(1, 5),
                chance.pick(List.of(100_000L, 500_000L, 1_500_000L)) / messages,
                true,
                false,
                10,
                chance.between(10_000L, 100_000L),
                new Burst(messages, chance.oneIn(2), true));
        return new Role("", -1, List.of(new SessionRole(plan, List.of())), false);
    }

    Member member(String name) {
        return Objects.requireNonNull(members.get(name));
    }

    /** A subscription is confirmed for the first time. */
    void onCreated(Member member) {
        member.rank = created++;
        member.offline = switch (absentees) {
            case NEWEST -> member.rank >= founders - offline;
            case OLDEST -> member.rank < offline;
            case ANY -> chance.between(1, size) <= offline;
        };
        planChange(member);
        if (created == (sendsAtOnce ? 1 : founders)) {
            world.after(0, this::publish);
        }
    }

    private void publish() {
        publisherStarter.accept(publisher(Mode.AUTO));
        publisherStarter.accept(publisher(chance.oneIn(3) ? Mode.AUTO : Mode.TRANSACTED));
        if (world.has(Ingredient.CRASHES)) { // a restart or a new leader meets the backlog
            world.after(chance.between(0L, LATEST_US / 2), world::inviteFault);
        }
    }

    /** Some subscriptions come and go, or are deleted. */
    void planChange(Member member) {
        member.doomed = world.has(Ingredient.UNSUBSCRIPTIONS) && chance.oneIn(16);
        boolean changes = member.doomed || (world.has(Ingredient.RETURNS_OF_SUBSCRIBERS) && chance.oneIn(8));
        member.changeUs = changes ? world.nowUs() + chance.between(1L, LATEST_US) : Long.MAX_VALUE;
    }
}

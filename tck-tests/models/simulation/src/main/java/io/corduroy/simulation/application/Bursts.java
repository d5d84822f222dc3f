package io.corduroy.simulation.application;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec.Kind;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import io.corduroy.simulation.application.Scenario.Role;
import io.corduroy.simulation.application.Scenario.SessionRole;
import io.corduroy.simulation.application.SessionPlan.Burst;
import io.corduroy.simulation.application.SessionPlan.Mode;
import io.corduroy.simulation.history.SubscriptionRecord;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Sizes;
import java.util.List;

/** The applications that bring backlogs, send windows, transactions and acknowledgments to one of the {@link Sizes}. */
final class Bursts {
    private static final long FAST_US = 10;
    private static final long SUBSCRIBED_US = 50_000;

    private final int threshold;
    private final Chance chance;
    private final boolean groups;
    private final boolean selectors;

    Bursts(int threshold, Chance chance, boolean groups, boolean selectors) {
        this.threshold = threshold;
        this.chance = chance;
        this.groups = groups && isSmall(); // checking a group costs a pass over all messages in flight
        this.selectors = selectors;
    }

    /** Whether the burst is small enough for the slow consumers of the other applications. */
    boolean isSmall() {
        return threshold <= Sizes.PREFETCH;
    }

    /** A producer and a consumer of a queue, or of a durable subscription of a topic. */
    List<Role> on(DestinationName destination) {
        boolean queue = destination.kind().isQueue();
        ApplicationKind profession = queue && chance.oneIn(5) ? ApplicationKind.GLOBAL : ApplicationKind.ORDINARY;
        return List.of(
                new Role("", -1, List.of(producer(destination)), false),
                new Role(queue ? "" : "burst", -1, List.of(consumer(destination, profession)), true, profession, 1));
    }

    private SessionRole producer(DestinationName destination) {
        int size = Sizes.around(threshold, chance);
        int messages = isSmall() ? size * chance.between(1, 4) : size;
        int window = Math.min(Sizes.SEND_WINDOW, chance.oneIn(2) ? size : Sizes.upTo(threshold, chance));
        SessionPlan plan = new SessionPlan(
                chance.oneIn(2) ? Mode.TRANSACTED : Mode.AUTO,
                List.of(destination),
                window,
                size,
                chance.pick(List.of(1L, FAST_US)),
                false,
                groups,
                8,
                SUBSCRIBED_US,
                new Burst(messages, !chance.oneIn(4), false));
        return new SessionRole(plan, List.of());
    }

    private SessionRole consumer(DestinationName destination, ApplicationKind profession) {
        Mode mode = profession == ApplicationKind.GLOBAL ? Mode.TRANSACTED : chance.pick(List.of(Mode.values()));
        int unit = chance.oneIn(2) ? Sizes.around(threshold, chance) : chance.between(1, Sizes.upTo(threshold, chance));
        boolean queue = destination.kind().isQueue();
        SessionPlan plan = new SessionPlan(
                mode,
                List.of(),
                1,
                mode == Mode.AUTO ? 1 : unit,
                chance.pick(List.of(FAST_US, isSmall() ? 2_000L : 100L)),
                false,
                false,
                Math.max(chance.pick(List.of(10, threshold / 2, threshold)), threshold / 8),
                queue && !chance.oneIn(4) ? chance.between(100_000L, 1_000_000L) : 0,
                Burst.NONE);
        ConsumerPlan consumer = new ConsumerPlan(
                destination,
                queue ? Kind.QUEUE : Kind.UNSHARED_DURABLE,
                queue ? "" : "burst",
                OpenConsumer.Mode.SHARED,
                selectors && chance.oneIn(3) ? chance.between(0, Sender.COLOURS - 1) : SubscriptionRecord.ALL_COLOURS,
                chance.oneIn(2) ? Sizes.PREFETCH : Sizes.upTo(threshold, chance));
        return new SessionRole(plan, List.of(consumer));
    }
}

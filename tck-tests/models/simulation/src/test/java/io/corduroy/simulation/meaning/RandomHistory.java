package io.corduroy.simulation.meaning;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.Feature;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** A random log for {@link Twins}, with checkpoints between its records. Each seed leaves out some kinds of step. */
final class RandomHistory {
    private static final List<Map<String, String>> SETTINGS = List.of(
            Map.of("retention-time", "none"),
            Map.of("retention-time", "10h"),
            Map.of("max-bytes", "1GiB"),
            Map.of("duplicate-ids", "5"));

    private final Twins twins;
    private final Chance chance;
    private final RandomRecords out;
    private final RandomSends sends;
    private final int subscriptions;
    private final int oneWithSelectorIn;
    private final List<Consumer<Destination>> steps = new ArrayList<>();
    private int names;

    /**
     * Prepares a history.
     *
     * @param messages what the sizes of its bursts are drawn around
     * @param subscriptions the same for the subscriptions of its topics
     */
    RandomHistory(Twins twins, Chance chance, int messages, int subscriptions) {
        this.twins = twins;
        this.chance = chance;
        this.subscriptions = subscriptions;
        oneWithSelectorIn = chance.pick(List.of(Integer.MAX_VALUE, Integer.MAX_VALUE, 1, 3));
        out = new RandomRecords(twins, chance, messages);
        sends = new RandomSends(out);
        RandomSettlements settlements = new RandomSettlements(out, sends);
        steps.addAll(List.of(sends::send, sends::send, settlements::settle, settlements::settle, settlements::settle));
        List<Consumer<Destination>> optional = List.of(
                any -> sends.advanceTransaction(),
                any -> sends.releaseDue(),
                settlements::discard,
                settlements::replay,
                settlements::changeDelayed,
                settlements::relocate,
                new RandomAdministration(out)::change,
                this::changeSubscriptions,
                this::changeNonDurable,
                this::changeRarely);
        optional.stream().filter(each -> !chance.oneIn(3)).forEach(steps::add);
    }

    void run(int length) {
        out.add(out.writer.partitionCreated(chance.between(1L, Long.MAX_VALUE - 1)));
        raiseLevel(chance.oneIn(2) ? ClusterLevel.NEWEST : chance.between(ClusterLevel.L1, ClusterLevel.NEWEST));
        out.add(out.writer.epochStarted(1));
        sends.attach();
        sends.attach();
        create(DestinationName.Kind.QUEUE);
        create(DestinationName.Kind.QUEUE);
        Destination busiest = create(subscriptions > 1 ? DestinationName.Kind.TOPIC : DestinationName.Kind.QUEUE);
        sends.send(busiest);
        for (int step = 0; step < length; step++) {
            out.flush();
            if (chance.oneIn(3)) {
                checkpoint();
            }
            boolean stays = !busiest.isDeleted() && !chance.oneIn(4);
            chance.pick(steps)
                    .accept(
                            stays
                                    ? busiest
                                    : out.any(out.state.destinations(), any -> true)
                                            .orElseThrow());
        }
        finish();
    }

    private void checkpoint() {
        if (twins.isCheckpointing()) {
            twins.endCheckpoint(this::endNonDurable);
        } else {
            twins.beginCheckpoint();
        }
    }

    /** Commits and due times bring to light what no query shows of a transaction's sends. */
    private void finish() {
        out.flush();
        do {
            checkpoint();
        } while (twins.isCheckpointing());
        twins.assertInvariants();
        while (!out.state.transactions().isEmpty()) {
            sends.advanceTransaction();
            out.flush();
        }
        out.add(out.writer.due(Long.MAX_VALUE, Integer.MAX_VALUE));
        out.flush();
        twins.compare();
    }

    private void raiseLevel(int level) {
        if (level > out.state.level()) {
            out.addAtAnyLevel(out.writer.levelRaised(level));
        }
        out.flush();
    }

    private Map<String, String> anySettings() {
        Map<String, String> settings = chance.pick(SETTINGS);
        return ClusterLevel.problemOf(settings, out.state.level()).isEmpty() ? settings : SETTINGS.get(0);
    }

    private Destination create(DestinationName.Kind kind) {
        DestinationName name = new DestinationName(kind, "destination " + ++names);
        boolean isStream = !kind.isQueue() && out.allows(Feature.STREAMS) && chance.oneIn(4);
        Map<String, String> settings = chance.oneIn(3) ? SETTINGS.get(1) : anySettings();
        out.add(out.writer.destinationCreated(
                name, 0, isStream ? Map.of("stream", "true", "retention-time", "10h") : settings));
        out.flush();
        Destination created = Objects.requireNonNull(out.state.destination(name));
        for (int left = subscriptions < 8 ? subscriptions : Sizes.around(subscriptions, chance); left > 0; left--) {
            subscribe(created);
        }
        out.flush();
        return created;
    }

    private void subscribe(Destination topic) {
        if (!topic.isQueue()) {
            SubscriptionSpec spec = new SubscriptionSpec(
                    SubscriptionSpec.Kind.UNSHARED_DURABLE,
                    "client " + names % 2,
                    "subscription " + ++names,
                    oneWithSelectorIn == 3 && chance.oneIn(4));
            String selector = chance.oneIn(oneWithSelectorIn) ? "colour = " + chance.between(0, 7) : "";
            out.add(out.writer.subscriptionCreated(topic.id(), spec, selector));
            if (chance.oneIn(8)) {
                out.add(out.writer.subscriptionOwner(spec.clientId(), spec.name(), "user"));
            }
        }
    }

    private void changeSubscriptions(Destination topic) {
        for (int left = topic.isQueue() ? 0 : chance.between(1, 4); left > 0; left--) {
            if (chance.oneIn(2)) {
                subscribe(topic);
            } else {
                out.any(topic.subscriptions())
                        .filter(Subscription::isDurable)
                        .ifPresent(each -> out.add(out.writer.subscriptionDeleted(each.id())));
            }
        }
    }

    /** A non-durable subscription holds references that no checkpoint has. */
    private void changeNonDurable(Destination topic) {
        if (topic.isQueue() || chance.oneIn(3)) {
            endNonDurable();
            return;
        }
        SubscriptionSpec spec = new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, "", "", false);
        twins.onBoth(state -> state.transientChanges()
                .subscribe(
                        Objects.requireNonNull(state.destination(topic.id())), spec, "", new ClientInstanceId(0, 0)));
    }

    private void endNonDurable() {
        twins.onBoth(state -> {
            state.subscriptions().select(each -> !each.isDurable()).forEach(state.transientChanges()::unsubscribe);
            while (state.transientChanges().releaseEnded()) {
                state.laneMemory().trim();
            }
        });
    }

    private void changeRarely(Destination destination) {
        switch (chance.between(0, 6)) {
            case 0 -> out.add(out.writer.epochStarted(out.state.epoch() + 1));
            case 1 -> raiseLevel(chance.between(out.state.level(), ClusterLevel.NEWEST));
            case 2 -> sends.detach();
            case 4 -> {
                out.add(out.writer.restored(twins.nowMs));
                sends.attach();
            }
            case 3 -> {
                out.add(out.writer.destinationDeleted(destination.id()));
                create(destination.name().kind());
            }
            default -> {
                if (!out.state.replays().isPinned(destination) && !destination.settings().stream()) {
                    out.add(out.writer.destinationAltered(destination.id(), anySettings()));
                }
            }
        }
    }
}

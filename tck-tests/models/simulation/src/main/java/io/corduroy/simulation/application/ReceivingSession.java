package io.corduroy.simulation.application;

import io.corduroy.client.engine.Delivery;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.simulation.history.Consumption;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.Outcome;
import io.corduroy.simulation.history.TestMessage;
import io.corduroy.simulation.world.Ingredient;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The receiving half of a session: its consumers, and the deliveries that it takes and releases. */
abstract class ReceivingSession extends SimulatedSession {

    private static final long RETRY_US = 200_000;
    private static final long LONGEST_PAUSE_US = 3_000_000;
    private static final int DEAD_RELEASE_SEEDS = 7;

    private final List<ConsumerSlot> slots = new ArrayList<>();

    /** Seen, and not yet acknowledged or released. */
    final List<HeldDelivery> held = new ArrayList<>();

    ReceivingSession(SimulatedClient client, SessionPlan plan, List<ConsumerPlan> consumers) {
        super(client, plan);
        consumers.forEach(consumer -> slots.add(new ConsumerSlot(this, consumer)));
    }

    @Override
    boolean isIdle() {
        return super.isIdle() && held.isEmpty() && hasNothingToTake();
    }

    ConsumerSlot firstSlot() {
        return slots.get(0);
    }

    /** The broker has confirmed one of its consumers. */
    void onOpened() {}

    boolean hasConsumers() {
        return !slots.isEmpty();
    }

    boolean hasNothingToTake() {
        return slots.stream().noneMatch(ConsumerSlot::hasUnseen);
    }

    /** Opens a consumer that is closed; false if there is none. */
    boolean opensVacant() {
        for (ConsumerSlot slot : slots) {
            if (slot.isVacant()) {
                slot.open(failure -> client.world.after(RETRY_US, this::proceed));
                return true;
            }
        }
        return false;
    }

    void pull() {
        slots.forEach(ConsumerSlot::pull);
    }

    // Taking

    void take() {
        ConsumerSlot slot =
                chance.pick(slots.stream().filter(ConsumerSlot::hasUnseen).toList());
        Inbox.Arrived arrived = slot.take();
        Delivery delivery = arrived.delivery();
        long takenTick = client.ledger.now();
        if (delivery.expirationMs() != 0 && delivery.expirationMs() <= client.world.nowMs()) {
            slot.releaseExpired(delivery);
            return;
        }
        if (delivery.chunks() == 0) {
            slot.onTaken();
            see(slot, arrived, delivery.message(), takenTick);
            return;
        }
        await();
        ChunkFetcher fetching = new ChunkFetcher(
                client,
                delivery,
                message -> {
                    slot.onTaken();
                    see(slot, arrived, message, takenTick);
                    proceed();
                },
                () -> {
                    slot.onTaken();
                    proceed();
                });
        fetching.begin();
    }

    private void see(ConsumerSlot slot, Inbox.Arrived arrived, ByteBuffer message, long takenTick) {
        Delivery delivery = arrived.delivery();
        if (delivery.deliveryCount() > 1) {
            client.engine.processing(delivery);
        }
        TestMessage.Content content = TestMessage.read(message);
        Ledger.Observation sight = new Ledger.Observation(
                slot.consumerName(),
                content.number(),
                delivery.deliveryCount(),
                content.intact(),
                client.isCutOff(delivery.partition()),
                arrived.life());
        Optional<Consumption> seen = client.ledger.seen(slot.subscription(), sight);
        if (seen.isEmpty()) {
            return;
        }
        slot.checkSelected(seen.get());
        client.ledger.judgeRedeliveryOrder(seen.get(), slot, slot.consumerName(), takenTick);
        HeldDelivery taken = new HeldDelivery(slot.consumerId(), delivery, seen.get());
        held.add(taken);
        onSeen(taken);
        wake();
    }

    /** The application has a message. */
    abstract void onSeen(HeldDelivery taken);

    // Releasing

    /** Releases all seen messages as counted deliveries. */
    void releaseHeld() {
        List<HeldDelivery> all = new ArrayList<>(held);
        held.clear();
        if (client.world.seed() % DEAD_RELEASE_SEEDS == DEAD_RELEASE_SEEDS - 1 && !all.isEmpty() && chance.oneIn(2)) {
            declareDead(all);
        }
        release(all);
    }

    /** Takes one message out of a list and declares it dead, unless it is a dead letter already. */
    private void declareDead(List<HeldDelivery> seen) {
        HeldDelivery dead = chance.pick(seen);
        if (!dead.wasMoved) {
            seen.remove(dead);
            client.ledger.totals().count("dead releases");
            client.ledger.declaringDead(dead.consumption);
            client.engine.deadLetter(dead.consumerId, List.of(dead.range), then(outcome -> {}));
        }
    }

    /** Releases seen messages as counted deliveries, then drains, so that immediate redeliveries arrive first. */
    void release(List<HeldDelivery> seen) {
        List<Integer> consumers = consumersOf(seen);
        int[] left = {consumers.size()};
        for (int consumerId : consumers) {
            List<HeldDelivery> group =
                    seen.stream().filter(h -> h.consumerId == consumerId).toList();
            client.ledger.totals().add("releases", group.size());
            client.engine.release(consumerId, true, rangesOf(group), then(outcome -> {
                if (outcome == Outcome.CONFIRMED) {
                    onReturned(group);
                }
                if (--left[0] == 0) {
                    slots.forEach(ConsumerSlot::drainIfOpen);
                }
            }));
        }
    }

    /** The session must get these messages again before later ones. */
    void onReturned(List<HeldDelivery> seen) {
        seen.forEach(each -> client.ledger.returned(each.consumption, each.timesSeen));
    }

    // Disruptive actions

    void disrupt() {
        ConsumerSlot slot = chance.pick(slots);
        switch (chance.between(0, 5)) {
            case 0, 1 -> ifRunHas(Ingredient.ROLLBACKS, this::rollBack);
            case 2 -> ifRunHas(Ingredient.CONSUMER_CLOSES, slot::close);
            case 3, 4 -> ifRunHas(Ingredient.DRAINS, slot::drain);
            default -> ifRunHas(Ingredient.PAUSES, this::pause);
        }
        wake();
    }

    private void ifRunHas(Ingredient ingredient, Runnable action) {
        if (client.world.has(ingredient)) {
            action.run();
        }
    }

    /** Rolls back or recovers the current work. */
    abstract void rollBack();

    void pause() {
        await();
        client.world.after(chance.between(1_000L, LONGEST_PAUSE_US), this::proceed);
    }

    static List<Integer> consumersOf(List<HeldDelivery> deliveries) {
        return deliveries.stream().map(h -> h.consumerId).distinct().toList();
    }

    static List<LaneRange> rangesOf(List<HeldDelivery> deliveries) {
        return deliveries.stream().map(h -> h.range).toList();
    }
}

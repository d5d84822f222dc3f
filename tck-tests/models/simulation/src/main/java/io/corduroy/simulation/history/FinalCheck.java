package io.corduroy.simulation.history;

import io.corduroy.simulation.world.World;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/** Checks the final history for lost messages and partial transactions. */
public final class FinalCheck {

    private final World world;
    private final Ledger ledger;
    private final IntToLongFunction life;
    private final Map<Long, Integer> deadLettersNeeded = new HashMap<>();

    /**
     * @param life each partition's current incarnation; non-persistent messages of earlier ones may be lost
     */
    public FinalCheck(World world, Ledger ledger, IntToLongFunction life) {
        this.world = world;
        this.ledger = ledger;
        this.life = life;
    }

    public void judge() {
        ledger.branches().conclude();
        for (SubscriptionRecord subscription : ledger.subscriptions.values()) {
            for (SentMessage message : ledger.messages.values()) {
                if (message.outcome() == Outcome.CONFIRMED
                        && subscription.isOwedIfItExists(message, life, world.nowMs() + world.clockErrorMs())) {
                    judgeOwed(subscription, message);
                }
            }
        }
        ledger.units.forEach(this::judgeWhole);
        ledger.offsets().judge();
    }

    private void judgeOwed(SubscriptionRecord subscription, SentMessage message) {
        ledger.totals().count("messages owed");
        Consumption consumption = subscription.consumptions.get(message.number);
        if (consumption == null) {
            world.violated("lost: " + message + " never came to " + subscription.name());
        } else if (!consumption.mayBeAcknowledged()) {
            world.violated("lost: " + message + " was seen " + consumption.timesSeen
                    + " times, not acknowledged, and did not come again to " + subscription.name());
        } else if (!consumption.mayBeConsumed()) {
            judgeDeadLetter(consumption);
        }
    }

    /** Each subscription that dead-lettered a message must produce a separate dead letter. */
    private void judgeDeadLetter(Consumption consumption) {
        SentMessage message = consumption.message;
        if (consumption.timesSeen == 0) {
            world.violated("lost: " + message + " never came to " + consumption.subscription.name());
        } else if (deadLettersNeeded.merge(message.number, 1, Integer::sum) > message.deadLetters.size()) {
            world.violated("lost: " + consumption + " was not acknowledged and has no dead letter of its own");
        }
    }

    /** A transaction's messages are all delivered or none is; if any is, its acknowledgments took effect. */
    private void judgeWhole(UnitOfWork unit) {
        long owed = 0;
        long came = 0;
        for (SentMessage message : unit.sends) {
            for (SubscriptionRecord subscription : ledger.subscriptions.values()) {
                if (subscription.isOwedIfItExists(message, life, world.nowMs() + world.clockErrorMs())) {
                    owed++;
                    came += wasSeen(subscription.consumptions.get(message.number)) ? 1 : 0;
                }
            }
        }
        if (came != 0 && unit.outcome() == Outcome.VOID) {
            world.violated("rolled back, and " + came + " of " + owed + " messages of " + unit + " came");
        } else if (came != 0 && came != owed) {
            world.violated("half a transaction: " + came + " of " + owed + " messages of " + unit + " came");
        }
        if (came > 0 && unit.acknowledgments.stream().anyMatch(a -> a.cameBack)) {
            world.violated("half a transaction: the messages of " + unit + " came, and so did what it acknowledged");
        }
        if (unit.outcome() == Outcome.UNKNOWN && !unit.sends.isEmpty()) {
            ledger.totals().count(came > 0 ? "unknown outcomes that were commits" : "unknown outcomes that were not");
        }
    }

    private static boolean wasSeen(@Nullable Consumption consumption) {
        return consumption != null;
    }
}

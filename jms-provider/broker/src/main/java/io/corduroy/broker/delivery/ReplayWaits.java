package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Holds back browsers, moves and purges during a replay. They traverse a subscription once, so ahead of the cursor they
 * would skip what a rewind brings back, or remove what a fork has yet to copy. They also wait until a subscription's
 * selector has seen its messages.
 */
public final class ReplayWaits {
    private final List<Waiter> waiters = new ArrayList<>();

    private Function<Subscription, BooleanSupplier> unswept = subscription -> () -> false;

    private record Waiter(BooleanSupplier hold, Runnable resume) {}

    ReplayWaits() {}

    /** Sets what tells whether a selector has yet to see the present messages of its subscription. */
    public void use(Function<Subscription, BooleanSupplier> sweep) {
        unswept = sweep;
    }

    /** What a reader waits for that covers the present messages of a subscription. */
    public BooleanSupplier holdOf(Subscription subscription) {
        BooleanSupplier filtering = subscription.hasUnfiltered() ? unswept.apply(subscription) : () -> false;
        return () -> isReplaying(subscription) || filtering.getAsBoolean();
    }

    /** Returns whether the reader has to wait; if so, {@code resume} runs when that has ended. */
    public boolean defer(BooleanSupplier hold, Runnable resume) {
        boolean waits = hold.getAsBoolean();
        if (waits) {
            waiters.add(new Waiter(hold, resume));
        }
        return waits;
    }

    /** Resumes the readers whose replay has ended; returns whether there were any. */
    public boolean resume() {
        if (waiters.isEmpty()) {
            return false;
        }
        List<Waiter> before = List.copyOf(waiters);
        waiters.clear();
        for (Waiter each : before) {
            if (!defer(each.hold(), each.resume())) {
                each.resume().run();
            }
        }
        return waiters.size() < before.size();
    }

    private static boolean isReplaying(Subscription subscription) {
        for (int lane = 0; lane < LaneRange.FIRST_TRANSIENT && !subscription.isDeleted(); lane++) {
            LaneProgress progress = subscription.lane(lane);
            if (progress != null && progress.awaitsReplay(-1)) {
                return true;
            }
        }
        return false;
    }
}

package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds back browsers, moves and purges during a replay. They traverse a subscription once, so ahead of the cursor they
 * would skip what a rewind brings back, or remove what a fork has yet to copy.
 */
public final class ReplayWaits {
    private final List<Waiter> waiters = new ArrayList<>();

    private record Waiter(Subscription subscription, Runnable resume) {}

    ReplayWaits() {}

    /** Returns whether the subscription has a replay; if so, {@code resume} runs when that has ended. */
    public boolean defer(Subscription subscription, Runnable resume) {
        boolean replaying = isReplaying(subscription);
        if (replaying) {
            waiters.add(new Waiter(subscription, resume));
        }
        return replaying;
    }

    /** Resumes the readers whose replay has ended; returns whether there were any. */
    public boolean resume() {
        if (waiters.isEmpty()) {
            return false;
        }
        List<Waiter> before = List.copyOf(waiters);
        waiters.clear();
        for (Waiter each : before) {
            if (!defer(each.subscription(), each.resume())) {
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

package io.corduroy.broker.waiting;

import static io.corduroy.broker.waiting.WaitingList.NONE;

import io.corduroy.broker.waiting.Selection.InLane;
import io.corduroy.protocol.value.LaneRange;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.IntFunction;

/** Collects the reasons to wake idle consumers, so that each is woken once, and only if its message is still there. */
final class WakeUps implements GroupLists.Listener {
    private final ListOwner owner;
    private final SelectionTable selections;
    private final IntFunction<LaneReadState> readings;

    /** The selections whose idle consumers may have work. */
    private final Set<Selection> changed = new LinkedHashSet<>();

    /** The selections that may have a list which proposes every message. Each message that is passed is work for them. */
    private final Set<Selection> scanning = new LinkedHashSet<>();

    private boolean hasPassed;
    private boolean groupFreed;
    private boolean heldGroupChanged;

    WakeUps(ListOwner owner, SelectionTable selections, IntFunction<LaneReadState> readings) {
        this.owner = owner;
        this.selections = selections;
        this.readings = readings;
    }

    void onChanged(Selection selection) {
        changed.add(selection);
    }

    void onScanning(Selection selection) {
        scanning.add(selection);
    }

    /** An unread message was passed. */
    void onPassed() {
        hasPassed = true;
    }

    void onDropped(Selection selection) {
        changed.remove(selection);
        scanning.remove(selection);
    }

    @Override
    public void onUnbound(boolean free) {
        groupFreed |= free;
        heldGroupChanged |= !free;
    }

    /** Wakes the consumers that have got messages, unless those are taken already. */
    void run() {
        if (groupFreed) {
            groupFreed = false;
            owner.offerToIdle();
        }
        if (heldGroupChanged) {
            heldGroupChanged = false;
            selections.all().forEach(each -> each.waiters.forEach(WaitingConsumer::wakeIfIdle));
        }
        if (hasPassed && !scanning.isEmpty()) {
            scanning.removeIf(each -> !mayScan(each));
            scanning.forEach(each -> each.waiters.forEach(WaitingConsumer::wakeIfIdle));
        }
        hasPassed = false;
        if (!changed.isEmpty()) {
            for (Selection each : changed) {
                if (mayHaveWork(each)) {
                    each.waiters.forEach(WaitingConsumer::wakeIfIdle);
                }
            }
            changed.clear();
        }
    }

    private boolean mayScan(Selection selection) {
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            InLane place = selection.lanes[lane];
            if (place != null
                    && (!place.accepted.isExact() || readings.apply(lane).groups.hasHeld())) {
                return true;
            }
        }
        return false;
    }

    private boolean mayHaveWork(Selection selection) {
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            InLane place = selection.lanes[lane];
            if (place != null
                    && (place.accepted.next(0) != NONE
                            || place.cursor().position()
                                    < readings.apply(lane).cursors.end())) {
                return true;
            }
        }
        return false;
    }
}

package io.corduroy.client.engine;

import io.corduroy.protocol.destination.SubscriptionSpec.Kind;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A consumer on one queue partition: its credit, the messages its session holds, and its batched acknowledgments. A
 * consumer of a partitioned destination has one instance per queue partition, all with the same {@link ReceiveWindow}.
 *
 * <p>{@code granted} is the credit outstanding on this queue partition. The credit and the buffered messages of all
 * queue partitions together are kept at the window size. Messages that the application has taken do not count. Credit
 * pauses while several windows of acknowledgments are unconfirmed, so that a broker which delivers faster than it
 * confirms cannot run ahead without bound.
 */
final class ConsumerState {

    /** @param seen whether the application saw it */
    private record Returned(LaneRangeSet ranges, boolean seen) {}

    enum State {
        OPENING,
        OPEN,
        CLOSING,
        /** Closed, but its session still has deliveries to acknowledge or release. */
        CLOSED
    }

    final ConsumerSpec spec;
    final DestinationState destination;
    final ReceiveWindow window;
    final ByteAllowance bytes;
    /** It was closed without any message that stays with its session. */
    boolean closedEmpty;

    State state = State.OPENING;

    ExactCredit.Watch watch = new ExactCredit.Watch();

    /** Held messages of a deleted destination that had the same name. */
    private final LaneRangeSet ofDeletedDestination = new LaneRangeSet();

    private int replacements;

    private final DoubtfulDeliveries doubtful = new DoubtfulDeliveries();

    /** Delivered and neither released nor confirmed as acknowledged; for a browser, all messages it received. */
    final LaneRangeSet held = new LaneRangeSet();

    /** Claimed after the broker expired this client. Only that broker knows whether the claim succeeded. */
    private final LaneRangeSet reclaimed = new LaneRangeSet();

    /** No longer claimed, because other consumers may have received them; the application may still have them. */
    private final LaneRangeSet unclaimed = new LaneRangeSet();

    /** Unclaimed messages that were delivered here again, so that the application would get them twice. */
    private final LaneRangeSet deliveredTwice = new LaneRangeSet();

    /** Lost with the partition's epoch; the application may still acknowledge or release them. */
    private final LaneRangeSet vanished = new LaneRangeSet();

    /** Unconfirmed releases. */
    private final List<Returned> releases = new ArrayList<>();

    /** Acknowledgments batched until the end of the turn, by acknowledging session. */
    private final NavigableMap<Integer, PendingAcknowledgment> pending = new TreeMap<>();

    /** By lane, the highest sequence that the application has acknowledged or rolled back, or has seen and cannot claim. */
    private final NavigableMap<Integer, Long> lastSeen = new TreeMap<>();

    /** Durable messages only. */
    private final ReleasedMessages released = new ReleasedMessages();

    private int wireId;
    private long granted;
    private boolean hasGranted;
    /** Whether it was granted credit when it had none, and has had no delivery since. */
    private boolean asking;

    private long askedMs;
    private long shownDueMs;
    private boolean browsed;
    private boolean forgotten;

    ConsumerState(ConsumerSpec spec, DestinationState destination, ReceiveWindow window) {
        this.spec = spec;
        this.destination = destination;
        this.window = window;
        this.bytes = new ByteAllowance(spec.prefetchBytes());
        this.wireId = spec.consumerId();
    }

    int id() {
        return spec.consumerId();
    }

    /** Its number in frames: a partition sees one consumer for each queue partition that it holds. */
    int wireId() {
        return wireId;
    }

    void useWireId(int number) {
        wireId = number;
    }

    int partition() {
        return destination.partition;
    }

    int queuePartition() {
        return destination.queuePartition;
    }

    /** Whether a delivery comes from this queue partition. */
    boolean isFromHere(Delivery delivery) {
        return PartitionedSequence.queuePartitionOf(delivery.sequence()) == queuePartition();
    }

    /**
     * Whether a browser has had a message before. Messages with a delivery delay have odd sequences and come last, by due time. Their
     * sequences are scattered, so only those of the latest due time are kept.
     */
    boolean wasShown(ServerFrame.Deliver frame) {
        long dueMs = spec.options().browsesDelayed() && frame.sequence() % 2 == 1 ? frame.deliveryTimeMs() : 0;
        if (dueMs > shownDueMs) {
            shownDueMs = dueMs;
            held.clear();
        }
        return dueMs < shownDueMs || held.contains(frame.lane(), frame.sequence());
    }

    boolean isBrowser() {
        return spec.mode().isBrowser();
    }

    /** Whether other consumers may be served from its subscription at the same time. */
    boolean competes() {
        return spec.mode() == Mode.SHARED && spec.subscription().kind().isShared();
    }

    /** Whether a lane's delivery state is transient, and so lost with the epoch. */
    boolean isTransient(int lane) {
        return lane >= LaneRange.FIRST_TRANSIENT || !spec.subscription().kind().isDurable();
    }

    /** Handles the broker's expiry of this client. Call it before {@link #onEpochChanged} if both apply. */
    void onClientExpired() {
        if (!isBrowser() && spec.subscription().kind().isShared()) {
            doubtful.onClientExpired(held.toList().stream()
                    .filter(range -> isTransient(range.lane()))
                    .toList());
        }
    }

    /**
     * Drops the transient messages, which need no acknowledgment now, and stops claiming reclaimed ones, which another
     * consumer may claim too.
     */
    void onEpochChanged() {
        doubtful.onEpochChanged();
        if (!isBrowser()) {
            held.toList().stream().filter(range -> isTransient(range.lane())).forEach(vanished::add);
            removeTransient(held);
            lastSeen.keySet().removeIf(this::isTransient);
            releases.forEach(release -> removeTransient(release.ranges));
            noteSeen(reclaimed.toList());
            held.removeAll(reclaimed.toList());
            unclaimed.addAll(reclaimed.toList());
            releases.forEach(release -> release.ranges.removeAll(reclaimed.toList()));
            reclaimed.clear();
        }
    }

    /**
     * Whether its message groups can move to another consumer in a new epoch. A non-durable subscription ends with the
     * epoch, so its groups cannot.
     */
    boolean canLoseGroups() {
        Kind kind = spec.subscription().kind();
        return !isBrowser() && kind.isShared() && kind.isDurable();
    }

    private void removeTransient(LaneRangeSet ranges) {
        for (LaneRange range : ranges.toList()) {
            if (isTransient(range.lane())) {
                ranges.remove(range);
            }
        }
    }

    /** Whether it is open, and each sequence that its session has names the same message for the broker. */
    boolean hasCurrentSequencesOnly() {
        return state == State.OPEN
                && ofDeletedDestination.isEmpty()
                && vanished.isEmpty()
                && unclaimed.isEmpty()
                && deliveredTwice.isEmpty();
    }

    boolean takesDeliveries() {
        return state == State.OPENING || state == State.OPEN;
    }

    /** The credit for the OpenConsumer frame. Discards credit granted on an earlier link. */
    int creditToOpenWith(boolean flowing) {
        watch = new ExactCredit.Watch();
        granted = 0;
        window.onWanted();
        return takesDeliveries() ? (int) creditDue(flowing, true) : 0;
    }

    /**
     * Credit to grant now, 0 if it is not worth a frame yet.
     *
     * @param atOnce whether to grant even a single credit
     */
    long creditDue(boolean flowing, boolean atOnce) {
        long due = flowing || isBrowser() ? window.dueTo(granted, atOnce) : 0;
        onGranted(due);
        return due;
    }

    long granted() {
        return granted;
    }

    void onGranted(long count) {
        if (granted == 0 && count > 0) {
            asking = hasGranted; // before the first delivery the window does not know the time
            askedMs = window.nowMs;
        }
        granted += count;
        hasGranted |= count > 0;
    }

    void onDelivered(Delivery delivery) {
        long sequence = PartitionedSequence.inLane(delivery.sequence());
        held.add(delivery.lane(), sequence);
        released.onDelivered(delivery.lane(), sequence);
        if (!reclaimed.isEmpty()) {
            reclaimed.remove(new LaneRange(delivery.lane(), sequence, sequence));
        }
        if (unclaimed.contains(delivery.lane(), sequence)) {
            unclaimed.remove(new LaneRange(delivery.lane(), sequence, sequence));
            deliveredTwice.add(delivery.lane(), sequence);
        }
        if (asking) {
            asking = false;
            window.pace.onRoundTrip(window.nowMs - askedMs);
        }
        granted = Math.max(0, granted - 1);
        window.onDelivered(delivery.sizeBytes(), granted == 0);
    }

    /** Counts a delivery that a browser has already shown: it uses credit but no buffer space. */
    void onShownBefore() {
        granted = Math.max(0, granted - 1);
    }

    /** Handles a recall: the buffered messages are released and the credit is void. */
    void onRecalled(long unseenCount) {
        watch = new ExactCredit.Watch();
        granted = 0;
        window.onReturned(unseenCount);
        window.onRecalled();
    }

    /** Whether it has ever granted credit, on any link. */
    boolean hasGranted() {
        return hasGranted;
    }

    /** Whether a delivery is wanted now. */
    boolean wants() {
        return window.wants() || isBrowser();
    }

    /** Marks that a browser has received all messages of this queue partition. */
    void onBrowsed() {
        browsed = true;
    }

    boolean isBrowsed() {
        return browsed;
    }

    boolean hasPendingAcknowledgments(int sessionId) {
        return pending.containsKey(sessionId);
    }

    void addAcknowledgment(int sessionId, boolean transacted, List<LaneRange> ranges, Completion<Nothing> completion) {
        pending.computeIfAbsent(sessionId, id -> new PendingAcknowledgment())
                .add(transacted, withoutFormer(ranges), completion);
    }

    /**
     * Returns the acknowledged or released messages that were delivered a second time; the duplicate can be dropped if it is still
     * buffered.
     */
    LaneRangeSet settleTwice(List<LaneRange> acknowledged) {
        LaneRangeSet settled = new LaneRangeSet();
        if (!deliveredTwice.isEmpty()) {
            settled.addAll(deliveredTwice.toList());
            deliveredTwice.removeAll(acknowledged);
            settled.removeAll(deliveredTwice.toList());
        }
        return settled;
    }

    /** Until the broker has responded to an acknowledgment, a second delivery of its messages may still cross it. */
    void onAcknowledgmentAnswered(List<LaneRange> ranges) {
        if (!unclaimed.isEmpty() || !deliveredTwice.isEmpty()) {
            unclaimed.removeAll(ranges);
            deliveredTwice.removeAll(ranges);
        }
    }

    /** Removes and returns a session's batched acknowledgments. */
    PendingAcknowledgment takePendingAcknowledgments(int sessionId) {
        PendingAcknowledgment taken = pending.remove(sessionId);
        if (taken == null) {
            return new PendingAcknowledgment();
        }
        if (!isTransient(taken.highestLane)) {
            return taken;
        }
        for (LaneRange range : notHeld(taken.ranges.toList())) {
            if (isTransient(range.lane())) {
                taken.ranges.remove(range); // lost with its epoch
                vanished.remove(range);
                taken.isDoubtful |= doubtful.settle(List.of(range));
            }
        }
        return taken;
    }

    private List<LaneRange> notHeld(List<LaneRange> ranges) {
        LaneRangeSet rest = new LaneRangeSet();
        for (LaneRange range : ranges) {
            if (!held.containsAll(range)) {
                rest.add(range);
            }
        }
        if (rest.isEmpty()) {
            return List.of(); // the usual case must not cost a pass over all held messages
        }
        rest.removeAll(held.toList());
        return rest.toList();
    }

    /** Discards the batched acknowledgments and returns their completions. */
    List<Completion<Nothing>> dropPendingAcknowledgments() {
        List<Completion<Nothing>> completions = new ArrayList<>();
        pending.values().forEach(each -> completions.addAll(each.completions));
        pending.clear();
        return completions;
    }

    /** Returns whether other consumers may have received some of them, although the broker has not reported it. */
    boolean onAcknowledgmentDone(List<LaneRange> ranges) {
        noteSeen(ranges);
        stopHolding(ranges);
        return doubtful.settle(ranges);
    }

    /**
     * Begins a release.
     *
     * @param seen whether the application saw the messages
     * @return the messages to report to the broker, now or after a reconnect. A message is removed from the set when it
     *     is redelivered to any consumer of the subscription, which proves that the broker has processed its release.
     */
    LaneRangeSet beginRelease(boolean seen, List<LaneRange> ranges) {
        List<LaneRange> present = withoutFormer(ranges);
        LaneRangeSet release = new LaneRangeSet();
        release.addAll(present);
        release.removeAll(notHeld(present)); // other consumers have them
        if (seen) {
            noteSeen(present);
        } else {
            released.onUnseen(present);
        }
        present.stream()
                .filter(range -> competes() && !isTransient(range.lane()))
                .forEach(released::onReleased);
        stopHolding(present);
        releases.add(new Returned(release, seen));
        return release;
    }

    private void stopHolding(List<LaneRange> ranges) {
        held.removeAll(ranges);
        if (!vanished.isEmpty()) {
            vanished.removeAll(ranges);
        }
    }

    /** Whether the application has nothing left to acknowledge or release. */
    boolean isSettled() {
        return !hasClaims() && vanished.isEmpty();
    }

    boolean isReleasing() {
        return !releases.isEmpty();
    }

    /** Removes a redelivered message of the same subscription from the unconfirmed releases. */
    void onRedelivered(ConsumerState where, LaneRange one) {
        if (where.destination == destination && where.spec.subscription().equals(spec.subscription())) {
            releases.forEach(release -> release.ranges.remove(one));
        }
    }

    void endRelease(LaneRangeSet release) {
        releases.removeIf(each -> each.ranges == release);
    }

    /**
     * Handles the re-creation of the destination, which reuses sequences. Held messages of the deleted destination are
     * no longer claimed, acknowledged or released.
     */
    void onDestinationReplaced() {
        ofDeletedDestination.addAll(held.toList());
        lastSeen.clear();
        released.clear();
        held.removeAll(held.toList());
        releases.forEach(release -> release.ranges.removeAll(release.ranges.toList()));
        unclaimed.clear();
        deliveredTwice.clear();
        for (PendingAcknowledgment each : pending.values()) {
            if (!each.transacted) {
                onFormerAcknowledged(each.ranges.toList());
            }
            each.ranges.clear();
        }
        replacements++;
    }

    /** How often {@link #onDestinationReplaced} was called: sequences from before a change name other messages. */
    int replacements() {
        return replacements;
    }

    /** The application acknowledged these before the replacement, so their next acknowledgment is of the new messages. */
    void onFormerAcknowledged(List<LaneRange> ranges) {
        ofDeletedDestination.removeAll(ranges);
    }

    /** Filters out messages of the deleted destination. Each sequence is settled once, and the older message first. */
    private List<LaneRange> withoutFormer(List<LaneRange> ranges) {
        if (ofDeletedDestination.isEmpty()) {
            return ranges;
        }
        LaneRangeSet present = new LaneRangeSet();
        for (LaneRange range : ranges) {
            for (long s = range.firstSequence(); s <= range.lastSequence(); s++) {
                LaneRange one = new LaneRange(range.lane(), s, s);
                if (ofDeletedDestination.contains(range.lane(), s)) {
                    ofDeletedDestination.remove(one);
                } else {
                    present.add(range.lane(), s);
                }
            }
        }
        return present.toList();
    }

    /**
     * The held messages, and the seen ones whose release is unconfirmed. Unseen released messages are not claimed:
     * another consumer may already have them.
     */
    List<LaneRange> claims() {
        LaneRangeSet all = new LaneRangeSet();
        all.addAll(held.toList());
        releases.stream().filter(Returned::seen).forEach(release -> all.addAll(release.ranges.toList()));
        return all.toList();
    }

    /** Whether no other consumer has to wait for it: it is not exclusive, and neither holds a message nor is returning one. */
    boolean holdsNothing() {
        return spec.mode() != Mode.EXCLUSIVE
                && held.isEmpty()
                && releases.stream().allMatch(release -> release.ranges.isEmpty());
    }

    /** The messages that stay claimed when the consumer closes and releases the unseen ones. */
    List<LaneRange> claimsExcept(List<LaneRange> unseen) {
        LaneRangeSet kept = new LaneRangeSet();
        kept.addAll(isBrowser() ? List.of() : claims());
        kept.removeAll(unseen);
        return kept.toList();
    }

    private void noteSeen(List<LaneRange> ranges) {
        LaneRange noted = null;
        for (int i = ranges.size() - 1; i >= 0; i--) { // backwards, since the last of a lane usually covers the others
            LaneRange range = ranges.get(i);
            released.onSeen(range);
            // A transient message that is not held is from an earlier epoch, whose sequences mean nothing now.
            if ((noted == null || noted.lane() != range.lane() || noted.lastSequence() < range.lastSequence())
                    && !isBrowser()
                    && spec.subscription().kind().isShared()
                    && (!isTransient(range.lane()) || held.containsAll(range))) {
                lastSeen.merge(range.lane(), range.lastSequence(), Math::max);
                noted = range;
            }
        }
    }

    /** Each lane's last message that the application has finished with, unless it is among the {@link #claims}. */
    List<LaneRange> lastSeen() {
        LaneRangeSet last = new LaneRangeSet();
        lastSeen.forEach(last::add);
        last.removeAll(claims());
        return last.toList();
    }

    /** What {@link #lastSeen} leaves out: at most one message per lane. */
    List<LaneRange> seenClaims() {
        LaneRangeSet claimed = new LaneRangeSet();
        claimed.addAll(claims());
        return lastSeen.entrySet().stream()
                .filter(last -> claimed.contains(last.getKey(), last.getValue()))
                .map(last -> new LaneRange(last.getKey(), last.getValue(), last.getValue()))
                .toList();
    }

    /** What it has released and would still get in order, although {@link #lastSeen} is later. */
    List<LaneRange> released() {
        LaneRangeSet notClaimed = released.inOrder();
        notClaimed.removeAll(claims());
        return notClaimed.toList();
    }

    boolean hasClaims() {
        return !held.isEmpty() || !releases.isEmpty();
    }

    /** Whether the broker has ever expired this client while the consumer was open. */
    boolean wasClientExpired() {
        return forgotten;
    }

    /** Handles the broker's revocation of the unseen messages. */
    void onRevoked(List<LaneRange> dropped) {
        forgotten = true;
        onDropped(dropped);
        reclaimed.clear();
        reclaimed.addAll(isBrowser() ? List.of() : claims());
        window.onReturned(0);
    }

    /** Accounts for messages dropped from the prefetch buffer. */
    void onDropped(List<LaneRange> dropped) {
        released.onUnseen(dropped);
        stopHolding(dropped);
        window.onDropped(dropped.stream().mapToLong(LaneRange::count).sum());
    }
}

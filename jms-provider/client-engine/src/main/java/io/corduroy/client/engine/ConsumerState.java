package io.corduroy.client.engine;

import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.LaneRangeSet;
import io.corduroy.protocol.SubscriptionSpec.Kind;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A consumer on one partition: its credit, what its session holds of it, and the acknowledgments that wait for the end of the
 * turn. A consumer of a queue that is spread has one of these for each share, and all draw on one {@link ReceiveWindow}.
 *
 * <p>Credit: {@code granted} deliveries are still to come from here; with those that have come, from all shares, and were not yet
 * taken by the application they are kept at the window. What the application has taken and not acknowledged does not count, but
 * for acknowledgments under way: beyond a few windows of them credit waits, so that a broker which delivers faster than it
 * confirms does not run ahead without bound.
 */
final class ConsumerState {

    /** @param seen whether the application saw it */
    private record Returned(LaneRangeSet ranges, boolean seen) {}

    enum State {
        OPENING,
        OPEN,
        CLOSING,
        /** Closed, but its session still has to acknowledge or release something that it delivered. */
        CLOSED
    }

    final ConsumerSpec spec;
    final DestinationState destination;
    final ReceiveWindow window;
    State state = State.OPENING;

    /** Held of a destination of the same name that was deleted since. */
    private final LaneRangeSet ofFormer = new LaneRangeSet();

    private int replacements;

    private final DoubtfulDeliveries doubtful = new DoubtfulDeliveries();

    /** Delivered, not given back, and its acknowledgment not confirmed; for a browser: everything it was given. */
    final LaneRangeSet held = new LaneRangeSet();

    /** Claimed after the broker had given this client up, if nobody else had got it: only that broker knows. */
    private final LaneRangeSet reclaimed = new LaneRangeSet();

    /** Not claimed any more, since others may have got it; the application may still have it. */
    private final LaneRangeSet unclaimed = new LaneRangeSet();

    /** Of that, what has come here again, so that the application would get it twice. */
    private final LaneRangeSet twice = new LaneRangeSet();

    /** Lost with the broker's memory; the application may still acknowledge or release it. */
    private final LaneRangeSet vanished = new LaneRangeSet();

    /** Given back, and that is not confirmed. */
    private final List<Returned> releases = new ArrayList<>();

    /** Acknowledgments that wait for the end of the turn, by the session that they are made through. */
    private final NavigableMap<Integer, PendingAcknowledgment> pending = new TreeMap<>();

    /** By lane, the highest sequence that the application has acknowledged or rolled back, or has seen and cannot claim. */
    private final NavigableMap<Integer, Long> lastSeen = new TreeMap<>();

    private int wireId;
    private long granted;
    private boolean hasGranted;
    private boolean browsed;
    private boolean forgotten;

    /** One that consumes from this partition only. */
    ConsumerState(ConsumerSpec spec, DestinationState destination) {
        this(spec, destination, new ReceiveWindow(spec.prefetch(), spec.prefetchBytes(), 1));
    }

    ConsumerState(ConsumerSpec spec, DestinationState destination, ReceiveWindow window) {
        this.spec = spec;
        this.destination = destination;
        this.window = window;
        this.wireId = spec.consumerId();
    }

    int id() {
        return spec.consumerId();
    }

    /** Its number in frames: a partition sees one consumer for each share that it holds. */
    int wireId() {
        return wireId;
    }

    void useWireId(int number) {
        wireId = number;
    }

    int partition() {
        return destination.partition;
    }

    /** The number of the share that it consumes. */
    int share() {
        return destination.share;
    }

    /** What has come from here, as the engine's users name it. */
    boolean isFromHere(Delivery delivery) {
        return ShareSequence.shareOf(delivery.sequence()) == share();
    }

    boolean isBrowser() {
        return spec.mode().isBrowser();
    }

    /** Whether other consumers may be served from its subscription at the same time. */
    boolean competes() {
        return spec.mode() == Mode.SHARED && spec.subscription().kind().isShared();
    }

    /** Whether what comes from a lane is in the broker's memory only. */
    boolean isFleeting(int lane) {
        return lane >= LaneRange.FIRST_VOLATILE || !spec.subscription().kind().isDurable();
    }

    /** The broker has given this client up: before the end of what it had in its memory, if that has come as well. */
    void onGivenUp() {
        if (!isBrowser() && spec.subscription().kind().isShared()) {
            doubtful.onGivenUp(held.toList().stream()
                    .filter(range -> isFleeting(range.lane()))
                    .toList());
        }
    }

    /**
     * What was in the broker's memory only is not held any more: there is nothing to acknowledge. Nor is what others may have got instead of this client, who would claim it
     * as well.
     */
    void onEpochChanged() {
        doubtful.onEpochChanged();
        if (!isBrowser()) {
            held.toList().stream().filter(range -> isFleeting(range.lane())).forEach(vanished::add);
            forgetFleeting(held);
            lastSeen.keySet().removeIf(this::isFleeting);
            releases.forEach(release -> forgetFleeting(release.ranges));
            noteSeen(reclaimed.toList());
            held.removeAll(reclaimed.toList());
            unclaimed.addAll(reclaimed.toList());
            releases.forEach(release -> release.ranges.removeAll(reclaimed.toList()));
            reclaimed.clear();
        }
    }

    /**
     * Whether a group that it has something of may go on with somebody else in a new epoch. Not if the subscription is not durable: then it
     * has ended with the former epoch, and the new one follows nothing.
     */
    boolean hasRivals() {
        Kind kind = spec.subscription().kind();
        return !isBrowser() && kind.isShared() && kind.isDurable();
    }

    private void forgetFleeting(LaneRangeSet ranges) {
        for (LaneRange range : ranges.toList()) {
            if (isFleeting(range.lane())) {
                ranges.remove(range);
            }
        }
    }

    boolean takesDeliveries() {
        return state == State.OPENING || state == State.OPEN;
    }

    /** What to grant in the frame that opens it; forgets what was granted on an earlier link. */
    int creditToOpenWith(boolean flowing) {
        granted = 0;
        window.onWanted();
        return takesDeliveries() ? (int) creditDue(flowing, true) : 0;
    }

    /**
     * Credit to grant now, 0 if it is not worth a frame yet.
     *
     * @param atOnce whether even one is worth a frame
     */
    long creditDue(boolean flowing, boolean atOnce) {
        long due = flowing || isBrowser() ? window.dueTo(granted, atOnce) : 0;
        granted += due;
        hasGranted |= due > 0;
        return due;
    }

    /** More than the window, so that what is released can come back although the window is full. */
    void onExtraCredit(long count) {
        granted += count;
    }

    void onDelivered(Delivery delivery) {
        long sequence = ShareSequence.inLane(delivery.sequence());
        held.add(delivery.lane(), sequence);
        if (!reclaimed.isEmpty()) {
            reclaimed.remove(new LaneRange(delivery.lane(), sequence, sequence));
        }
        if (unclaimed.contains(delivery.lane(), sequence)) {
            unclaimed.remove(new LaneRange(delivery.lane(), sequence, sequence));
            twice.add(delivery.lane(), sequence);
        }
        granted = Math.max(0, granted - 1);
        window.onDelivered(delivery.sizeBytes(), granted == 0);
    }

    /** A browser got again what it has shown: it used credit, and takes no room. */
    void onShownBefore() {
        granted = Math.max(0, granted - 1);
    }

    void onTaken(long count) {
        window.onTaken(count);
    }

    /** What waits goes back, and the credit is used up. */
    void onRecalled(long unseenCount) {
        granted = 0;
        window.onReturned(unseenCount);
        window.onRecalled();
    }

    /** Whether it has ever granted credit, on any link. */
    boolean hasGranted() {
        return hasGranted;
    }

    /** Whether somebody waits for what arrives. */
    boolean wants() {
        return window.wants() || isBrowser();
    }

    /** A browser has been given everything from here. */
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
     * The application acknowledges some messages: those among them that have come again, and that it need not see therefore, if it has not yet.
     */
    LaneRangeSet settleTwice(List<LaneRange> acknowledged) {
        LaneRangeSet settled = new LaneRangeSet();
        if (!unclaimed.isEmpty()) {
            unclaimed.removeAll(acknowledged);
        }
        if (!twice.isEmpty()) {
            settled.addAll(twice.toList());
            twice.removeAll(acknowledged);
            settled.removeAll(twice.toList());
        }
        return settled;
    }

    /** What waited for the application is acknowledged already, and was taken out. */
    void onSuperseded(long count) {
        window.onDropped(count);
    }

    /** What is to be sent of the acknowledgments made through a session. */
    PendingAcknowledgment takePendingAcknowledgments(int sessionId) {
        PendingAcknowledgment taken = pending.remove(sessionId);
        if (taken == null) {
            return new PendingAcknowledgment();
        }
        for (LaneRange range : notHeld(taken.ranges.toList())) {
            if (isFleeting(range.lane())) {
                taken.ranges.remove(range); // gone with the epoch that it came from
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
            return List.of(); // the usual case must not cost a pass over all that is held
        }
        rest.removeAll(held.toList());
        return rest.toList();
    }

    /** Nothing is sent any more: who waits for it. */
    List<Completion<Nothing>> dropPendingAcknowledgments() {
        List<Completion<Nothing>> completions = new ArrayList<>();
        pending.values().forEach(each -> completions.addAll(each.completions));
        pending.clear();
        return completions;
    }

    /** Returns whether others may have got some of them, although the broker has not said so. */
    boolean onAcknowledgmentDone(List<LaneRange> ranges) {
        noteSeen(ranges);
        letGo(ranges);
        return doubtful.settle(ranges);
    }

    /**
     * Gives deliveries back.
     *
     * @param seen whether the application saw them
     * @return what the broker has to be told, now or after a reconnection: what has come again meanwhile, here or at
     *     another consumer of the subscription, is no part of it any more, since the broker must have heard of it
     */
    LaneRangeSet beginRelease(boolean seen, List<LaneRange> ranges) {
        List<LaneRange> present = withoutFormer(ranges);
        LaneRangeSet release = new LaneRangeSet();
        release.addAll(present);
        release.removeAll(notHeld(present)); // others have it
        if (seen) {
            noteSeen(present);
        }
        letGo(present);
        releases.add(new Returned(release, seen));
        return release;
    }

    private void letGo(List<LaneRange> ranges) {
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

    /** A delivery of the subscription has come: that it was given back before is settled. */
    void onCameAgain(ConsumerState where, LaneRange one) {
        if (where.destination == destination && where.spec.subscription().equals(spec.subscription())) {
            releases.forEach(release -> release.ranges.remove(one));
        }
    }

    void endRelease(LaneRangeSet release) {
        releases.removeIf(each -> each.ranges == release);
    }

    /**
     * The destination was deleted and made again: its messages are others, with the same numbers. What is held of the former
     * ones is claimed, acknowledged and given back no more.
     */
    void onDestinationReplaced() {
        ofFormer.addAll(held.toList());
        lastSeen.clear();
        held.removeAll(held.toList());
        releases.forEach(release -> release.ranges.removeAll(release.ranges.toList()));
        unclaimed.clear();
        twice.clear();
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
        ofFormer.removeAll(ranges);
    }

    /** Each is acknowledged or given back once, and the former one of a number came first. */
    private List<LaneRange> withoutFormer(List<LaneRange> ranges) {
        if (ofFormer.isEmpty()) {
            return ranges;
        }
        LaneRangeSet present = new LaneRangeSet();
        for (LaneRange range : ranges) {
            for (long s = range.firstSequence(); s <= range.lastSequence(); s++) {
                LaneRange one = new LaneRange(range.lane(), s, s);
                if (ofFormer.contains(range.lane(), s)) {
                    ofFormer.remove(one);
                } else {
                    present.add(range.lane(), s);
                }
            }
        }
        return present.toList();
    }

    /**
     * What this side has, or the application saw and it is not certain that it was given back. What nobody saw goes back without
     * being claimed, and may be somebody else's already.
     */
    List<LaneRange> claims() {
        LaneRangeSet all = new LaneRangeSet();
        all.addAll(held.toList());
        releases.stream().filter(Returned::seen).forEach(release -> all.addAll(release.ranges.toList()));
        return all.toList();
    }

    /** What stays here when it is closed and what nobody has seen goes back. */
    List<LaneRange> keptBut(List<LaneRange> unseen) {
        LaneRangeSet kept = new LaneRangeSet();
        kept.addAll(isBrowser() ? List.of() : claims());
        kept.removeAll(unseen);
        return kept.toList();
    }

    private void noteSeen(List<LaneRange> ranges) {
        for (LaneRange range : ranges) {
            // A fleeting message that is not held is from an earlier epoch, whose sequences mean nothing now.
            if (!isBrowser()
                    && spec.subscription().kind().isShared()
                    && (!isFleeting(range.lane()) || held.containsAll(range))) {
                lastSeen.merge(range.lane(), range.lastSequence(), Math::max);
            }
        }
    }

    /** Of each lane the last message that the application has finished with, unless it is among the {@link #claims}. */
    List<LaneRange> lastSeen() {
        LaneRangeSet last = new LaneRangeSet();
        lastSeen.forEach(last::add);
        last.removeAll(claims());
        return last.toList();
    }

    /** What {@link #lastSeen} leaves out, as {@code lane:sequence} pairs; empty if nothing. */
    String seenClaims() {
        LaneRangeSet claimed = new LaneRangeSet();
        claimed.addAll(claims());
        return lastSeen.entrySet().stream()
                .filter(last -> claimed.contains(last.getKey(), last.getValue()))
                .map(last -> last.getKey() + ":" + last.getValue())
                .collect(Collectors.joining(","));
    }

    boolean hasClaims() {
        return !held.isEmpty() || !releases.isEmpty();
    }

    /** Whether the broker has ever given up what this consumer held. */
    boolean wasForgotten() {
        return forgotten;
    }

    /** The broker has given away what was not seen. */
    void onRevoked(List<LaneRange> dropped) {
        forgotten = true;
        onDropped(dropped);
        reclaimed.clear();
        reclaimed.addAll(isBrowser() ? List.of() : claims());
        window.onReturned(0);
    }

    /** The application will not see some of what waited for it. */
    void onDropped(List<LaneRange> dropped) {
        letGo(dropped);
        window.onDropped(dropped.stream().mapToLong(LaneRange::count).sum());
    }
}

package io.corduroy.broker.delivery;

import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.selector.SelectorProgress;
import io.corduroy.broker.waiting.WaitingConsumer;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import io.corduroy.selector.Selector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A consumer of a subscription, with its credit and unsettled deliveries. A closed consumer may still hold messages
 * that its session has seen and not acknowledged.
 */
public final class Consumer implements MessageHolder {
    private static final int MAX_DRAINS = 8;

    private final ConsumerLink link;
    private final int id;
    private final SessionName session;
    private final Mode mode;
    private final @Nullable Selector selector;
    private final RedeliveryPolicy redelivery;
    /** Null until the waiting lists know it. */
    @Nullable
    WaitingConsumer waiter;

    /** Per lane, how far it has passed messages without a group that are reserved for others. */
    private long[] scannedTo = {};
    /** Per lane, the first of those. */
    private long[] skippedFrom = {};
    /** Revoked deliveries that the session still has; usually null. */
    private @Nullable LaneRangeSet former;
    /** What its gateway has reported as too large for the client; usually null. */
    private @Nullable LaneRangeSet tooLarge;

    private final List<Long> drains = new ArrayList<>(0);
    private @Nullable SubscriptionDelivery delivery;
    private @Nullable Browser browser;
    private int credit;
    private final ByteLimit bytes = new ByteLimit();
    /** Whether it wants to hear of a message while it has no credit. */
    private boolean watches;

    private boolean announced;

    /** Whether its link had no memory for its next message. */
    private boolean awaitsRoom;

    private boolean closed;
    private boolean registered = true;

    final SelectorProgress progress = new SelectorProgress();

    /** Replaced when it joins the consumers of a subscription, whose index it then shares. */
    ConsumerOrder order = new ConsumerOrder(new ReservationIndex());

    final RecallState recalls = new RecallState();
    final CrashEvidence evidence = new CrashEvidence(this);
    /** The blocking redelivery delay that it has taken over last. */
    DelayWaits.@Nullable Wait delayWait;

    GroupOwners.Owner owner = new GroupOwners.Owner();
    /** Disconnected consumers that may hold unseen messages which this one must not overtake. */
    List<Consumer> predecessors = List.of();

    boolean warnedOfLimit;
    /** Whether it found nothing in its last turn, or had to stand by. */
    boolean exhausted;

    /** Its index among the consumers of its subscription; see {@link RoundRobin}. */
    int place;

    /** Where a consumer's deliveries go. */
    public interface ConsumerLink {
        /** Whether the link accepts a delivery now. */
        boolean isWritable();

        /** Whether there is memory for a message or a chunk. If not, the link is reported as writable when it is time to ask again. */
        default boolean hasRoomFor(int bytes, boolean chunk) {
            return true;
        }

        /** Whether the link is still connected. */
        default boolean isOpen() {
            return true;
        }

        /** Whether the client is run by a server. */
        default boolean isInternal() {
            return false;
        }

        /** A delivery as the client gets it. Both sides must count the same bytes, so this precedes {@link #send}. */
        default ServerFrame.Deliver markMoved(ServerFrame.Deliver frame) {
            return frame;
        }

        /** Sends a frame. */
        void send(ServerFrame frame);
    }

    /**
     * Creates a consumer.
     *
     * @param selector only for queue consumers
     * @param redelivery its overrides of the redelivery settings
     */
    public Consumer(
            ConsumerLink link,
            int id,
            SessionName session,
            Mode mode,
            @Nullable Selector selector,
            int credit,
            RedeliveryPolicy redelivery) {
        this.link = link;
        this.id = id;
        this.session = session;
        this.mode = mode;
        this.selector = selector;
        this.credit = credit;
        this.redelivery = redelivery;
    }

    public int id() {
        return id;
    }

    /** The number of its session. */
    public int session() {
        return session.number();
    }

    /** Its session. */
    public SessionName sessionName() {
        return session;
    }

    /** The number that stands for its session in the log; never 0. */
    long sessionFingerprint() {
        return session.fingerprint();
    }

    /** The session has seen everything that a closed consumer holds. */
    @Override
    public boolean isFollowedBy(Consumer consumer) {
        return consumer == this || (closed && session.isFollowedBy(consumer));
    }

    @Override
    public Stream<SessionName> sessions() {
        return Stream.of(session);
    }

    /** The mode that it was opened with, unless the destination's setting makes all consumers exclusive. */
    public Mode mode() {
        boolean bySetting = delivery != null
                && delivery.subscription().destination().settings().exclusive();
        return bySetting ? Mode.EXCLUSIVE : mode;
    }

    boolean asksToBeExclusive() {
        return mode == Mode.EXCLUSIVE;
    }

    public ConsumerLink link() {
        return link;
    }

    public RedeliveryPolicy redelivery() {
        return redelivery;
    }

    @Nullable
    Selector selector() {
        return selector;
    }

    /** Whether it is known to select some of the same messages; null selects all. */
    boolean competesWith(@Nullable Selector other) {
        return selector == null || other == null || selector.equals(other);
    }

    /** Its selector, empty if it has none. */
    public String selectorText() {
        return selector == null ? "" : selector.text();
    }

    /** The destination, or null while the subscription is being created. */
    public @Nullable Destination destination() {
        if (browser != null) {
            return browser.destination();
        }
        return delivery == null ? null : delivery.subscription().destination();
    }

    /** Null while its subscription is being created. */
    public @Nullable SubscriptionDelivery delivery() {
        return delivery;
    }

    void browse(Browser newBrowser) {
        browser = newBrowser;
        signal();
    }

    /** The browser, or null for an ordinary consumer. */
    public @Nullable Browser browser() {
        return browser;
    }

    void open(SubscriptionDelivery newDelivery) {
        delivery = newDelivery;
        owner.consumer = this;
    }

    /** Sets whether the log names its client as a consumer of the subscription. */
    public void setRegistered(boolean value) {
        registered = value;
        signal();
    }

    boolean isRegistered() {
        return registered;
    }

    public boolean isClosed() {
        return closed;
    }

    /** Closes a consumer whose durable subscription is still being created, so that it does not join later. */
    public void cancelOpening() {
        closed = true;
    }

    /** Stops deliveries to this consumer. */
    void markClosed(int partition) {
        closed = true;
        predecessors = List.of();
        if (owner.consumer == this) {
            owner.consumer = null;
        }

        credit = 0;
        completeDrains(partition);
    }

    /** 0 while it is at its byte limit or waits for memory. */
    int credit() {
        return bytes.isReached() || awaitsRoom ? 0 : credit;
    }

    /** Sets its first {@link ByteLimit}. */
    public void limitBytes(long totalBytes, boolean strict) {
        bytes.strict = strict;
        limitBytes(totalBytes);
    }

    /** Moves its {@link ByteLimit}. */
    public void limitBytes(long totalBytes) {
        bytes.moveTo(totalBytes);
        signal();
    }

    /** Lets one message exceed a strict limit. The request gets its response when that is sent, or there is none. */
    public void borrow(int partition, long requestId, int lentBytes) {
        endLoan(partition);
        bytes.borrow(requestId, lentBytes);
        signal();
    }

    private void endLoan(int partition) {
        if (bytes.hasLoan()) {
            link.send(new ServerFrame.Drained(partition, bytes.endLoan(), id));
        }
    }

    /**
     * Whether its link has room for a message, and that is within its byte limit. At the limit, the client is told the size, and
     * gets nothing until it responds.
     */
    boolean admits(int partition, MessageRecord message) {
        awaitsRoom = !link.hasRoomFor(message.message().remaining(), false);
        if (awaitsRoom) {
            return false;
        }
        int size = bytes.strict ? ServerFrame.Deliver.bufferBytesOf(message.message()) : 0;
        boolean admitted = bytes.admit(size);
        if (!admitted) {
            endLoan(partition);
            link.send(new ServerFrame.Drained(partition, 0, id, size));
        }
        return admitted;
    }

    /** Adds credit, or takes unused credit away, and leaves a watch as it is. */
    public void adjustCredit(long change) {
        credit = (int) Math.max(0, Math.min(Integer.MAX_VALUE, credit + change));
    }

    /** Adds credit, saturating at {@link Integer#MAX_VALUE}. */
    public void addCredit(int add) {
        announced = false;
        onActive();
        watches = add == 0 && browser == null;
        if (!recalls.recalled) { // the client voids what has crossed a recall
            credit = (int) Math.min(Integer.MAX_VALUE, (long) credit + Math.max(0, add));
        }
        signal();
    }

    /** Whether it takes an announcement instead of a message. */
    boolean onlyWatches() {
        return watches && credit == 0;
    }

    /** Whether it was told of a message, and has yet to grant credit or decline with a drain. */
    boolean isAnnounced() {
        return announced && !closed && !recalls.recalled && link.isOpen();
    }

    void announce(int partition) {
        announced = true;
        watches = false;
        link.send(new ServerFrame.Drained(partition, 0, id));
    }

    void deliver(ServerFrame.Deliver stored) {
        ServerFrame.Deliver frame = link.markMoved(stored);
        credit--;
        bytes.onSent(frame.bufferBytes());
        link.send(frame);
        endLoan(frame.partition());
    }

    /** Requests a response once all deliverable messages are sent. */
    public void drain(long requestId) {
        announced = false;
        drains.add(requestId);
        signal();
    }

    /** Like {@link #drain(long)}, but completes the oldest request if too many are pending. */
    public void drain(int partition, long requestId) {
        drain(requestId);
        if (drains.size() > MAX_DRAINS) { // one thread receives at a time, so the oldest call has timed out
            link.send(new ServerFrame.Drained(partition, drains.remove(0), id));
        }
    }

    boolean isDrained() {
        return drains.isEmpty();
    }

    boolean awaitsResponse() {
        return !drains.isEmpty() || bytes.hasLoan();
    }

    /** Completes all pending drain requests, and ends a loan. */
    void completeDrains(int partition) {
        endLoan(partition);
        if (watches && !drains.isEmpty()) {
            credit = 0;
        }
        for (long requestId : drains) {
            link.send(new ServerFrame.Drained(partition, requestId, id));
        }
        drains.clear();
    }

    /** Its link may take messages again. */
    public void onWritable() {
        awaitsRoom = false;
        signal();
    }

    /** Schedules dispatch. */
    public void signal() {
        if (delivery != null) {
            delivery.signal(this);
        }
        if (browser != null) {
            browser.signal();
        }
    }

    boolean canTake() {
        return (credit > 0 || watches)
                && !bytes.isReached()
                && !awaitsRoom
                && !closed
                && !recalls.recalled
                && link.isWritable();
    }

    /** Whether a recall awaits its response. */
    public boolean isRecalled() {
        return recalls.recalled;
    }

    /** Asks the client to return its unseen messages. Dispatch to it stops until it responds. */
    void recall(int partition, long nowMs) {
        recalls.onRecalled(nowMs);
        credit = 0;
        watches = false;
        link.send(new ServerFrame.Recall(partition, id));
    }

    /** Its connection is stopped: it loses its credit, also what crossed an earlier recall, and returns its prefetch. */
    public void suspend(int partition) {
        credit = 0;
        watches = false;
        if (browser == null && !recalls.recalled) { // also while its subscription is being created
            recall(partition, delivery == null ? 0 : delivery.nowMs());
        }
        signal();
    }

    /** It has responded to a recall. */
    public void onUnseenReturned() {
        recalls.onResponse();
        signal();
    }

    /** Credit or an acknowledgment shows that it is not stalled. */
    private void onActive() {
        if (delivery != null) {
            recalls.activeMs = delivery.nowMs();
        }
    }

    /** Whether it holds a delivery. */
    public boolean holds(int lane, long sequence) {
        return delivery != null && delivery.holder(lane, sequence) == this;
    }

    /**
     * Transfers the ownership of an in-flight message, when it is acknowledged or released.
     *
     * @param to the holder until the message is settled
     * @return whether this consumer held it
     */
    public boolean letGo(int lane, long sequence, MessageHolder to) {
        return delivery != null && delivery.release(this, lane, sequence, to);
    }

    /** How many deliveries it holds. */
    public int heldCount() {
        return (int) order.held.count();
    }

    /** For how long it has held messages without settling one; meaningful only while it holds some. */
    public long heldMs(long nowMs) {
        return Math.max(0, nowMs - recalls.activeMs);
    }

    /** Whether it finds its messages in waiting lists, and not straight in the lanes. */
    boolean usesLists() {
        return waiter != null && waiter.isAttached();
    }

    /** Whether a message that may match belongs to another consumer for now. */
    boolean hasSkipped() {
        return skippedFrom.length > 0 || (delivery != null && delivery.hasWaitingGroups());
    }

    /** What it holds, in order. */
    public List<LaneRange> heldRanges() {
        return order.held.toList();
    }

    /** What it holds now; later changes do not show in it. */
    public LaneRangeSet heldSnapshot() {
        return order.held.copy();
    }

    /** The first message of a lane from a sequence on that it holds; -1 if there is none. */
    public long nextHeld(int lane, long fromSequence) {
        return order.held.next(lane, fromSequence);
    }

    /** What it holds of a range, in order. */
    public List<LaneRange> heldWithin(LaneRange range) {
        return order.held.within(range);
    }

    /** Its gateway keeps these held messages from the client. */
    public void onTooLarge(List<LaneRange> held) {
        if (tooLarge == null || tooLarge.count() > heldCount()) { // some have left without being declined
            tooLarge = new LaneRangeSet();
        }
        tooLarge.addAll(held);
    }

    void forgetTooLarge() {
        tooLarge = null;
    }

    /** How many of those it still holds. */
    long tooLargeCount() {
        return tooLarge == null
                ? 0
                : tooLarge.toList().stream()
                        .flatMap(range -> heldWithin(range).stream())
                        .mapToLong(LaneRange::count)
                        .sum();
    }

    // Former deliveries

    /**
     * Records a revoked delivery that the session still has. The message is not sent to this consumer again until the
     * session settles that delivery, because the settlement would be mistaken for that of the new one.
     */
    public void addFormer(int lane, long sequence) {
        if (former == null) {
            former = new LaneRangeSet();
        }
        former.add(lane, sequence);
    }

    /** Whether its session has a former delivery of a message, and has not settled it. */
    public boolean hasFormer(int lane, long sequence) {
        return former != null && former.contains(lane, sequence);
    }

    /** Marks the session's delivery as current again. */
    void removeFormer(int lane, long sequence) {
        if (former != null) {
            former.remove(lane, sequence, sequence);
        }
    }

    /** Drops the former deliveries that the session has acknowledged or released. */
    public void settleFormer(List<LaneRange> ranges) {
        if (former != null) {
            former.removeAll(ranges);
        }
    }

    /** The sequence at which this consumer's scan of a lane continues. */
    long scannedTo(int lane) {
        return scannedTo.length == 0 ? 0 : scannedTo[lane];
    }

    void scanned(int lane, long sequence) {
        if (scannedTo.length == 0) {
            scannedTo = new long[LaneRange.LANES];
        }
        scannedTo[lane] = sequence + 1;
        if (delivery != null) {
            delivery.consumers().onScanned(lane, sequence + 1);
        }
    }

    /** Records a matching message that this consumer cannot take yet. */
    void skipped(int lane, long sequence) {
        if (skippedFrom.length == 0) {
            skippedFrom = new long[LaneRange.LANES];
            Arrays.fill(skippedFrom, Long.MAX_VALUE);
        }
        skippedFrom[lane] = Math.min(skippedFrom[lane], sequence);
        if (delivery != null) {
            delivery.consumers().onSkipped();
        }
        scanned(lane, sequence);
    }

    // Delivery order

    /** Records that the application has seen messages, whether or not this consumer still holds them. */
    public void onSeen(List<LaneRange> ranges) {
        if (order.onSettled(ranges) && delivery != null) {
            delivery.onReservationEnded();
        }
        onActive();
    }

    /** Whether a crash of its client can be attributed to a message that it holds. */
    public boolean isPrimeSuspect(int lane, long sequence) {
        return evidence.wasSeen(lane, sequence);
    }

    /** Its application is about to get redelivered messages. */
    public void onProcessing(List<LaneRange> ranges) {
        evidence.onProcessing(ranges);
    }

    /** Takes over from the same consumer on the previous link. */
    void follow(Consumer before) {
        order.follow(before.order);
        evidence.follow(before.evidence);
        delayWait = before.delayWait;
        owner = before.owner;
        owner.consumer = this;
    }

    /** Whether it is open, and no reconnect has replaced it. */
    boolean isCurrent() {
        return owner.consumer == this;
    }

    /** Whether it has lost its link while messages may wait unseen in its client. */
    boolean isDisconnectedHolder() {
        return !closed && heldCount() > 0 && !link.isOpen();
    }

    boolean waitsForPredecessor() {
        if (!predecessors.isEmpty() && predecessors.stream().noneMatch(Consumer::isDisconnectedHolder)) {
            predecessors = List.of();
        }
        return !predecessors.isEmpty();
    }

    void onReturned(int lane, long sequence) {
        if (scannedTo.length > 0) {
            scannedTo[lane] = Math.min(scannedTo[lane], sequence);
        }
    }

    /** Rewinds the scan to the first skipped message. */
    void rescanSkipped() {
        for (int lane = 0; lane < skippedFrom.length; lane++) {
            scannedTo[lane] = Math.min(scannedTo[lane], skippedFrom[lane]);
        }
        skippedFrom = new long[0];
    }

    /** Restarts the scan, because the reservations of the previous epoch have ended. */
    void rescanAll() {
        scannedTo = new long[0];
        skippedFrom = new long[0];
    }
}

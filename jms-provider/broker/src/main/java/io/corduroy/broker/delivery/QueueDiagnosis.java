package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongPredicate;

/** Explains from the dispatch state why the messages of a queue or subscription are not consumed. It reads no message. */
public final class QueueDiagnosis {
    /** The consumers that have held messages longest are named; the rest are summed. */
    private static final int MAX_NAMED = 10;
    /** At most so many reserved messages are counted. */
    private static final int MAX_LOOKS = 1 << 16;

    private final SubscriptionDelivery delivery;
    private final long nowMs;
    private final List<Finding> findings = new ArrayList<>();
    private int looks;

    /**
     * One cause.
     *
     * @param reason a keyword for programs
     * @param messages how many it concerns
     * @param detail a sentence for operators
     */
    public record Finding(String reason, long messages, String detail) {}

    private QueueDiagnosis(SubscriptionDelivery delivery, long nowMs) {
        this.delivery = delivery;
        this.nowMs = nowMs;
    }

    /** At least one finding. */
    public static List<Finding> of(SubscriptionDelivery delivery, long nowMs) {
        return new QueueDiagnosis(delivery, nowMs).run();
    }

    private List<Finding> run() {
        Subscription queue = delivery.subscription();
        long taken = 0;
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            LaneProgress progress = queue.lane(lane);
            taken += progress == null ? 0 : progress.takenCount();
        }
        long ready = queue.depth() - taken;
        if (queue.isPaused()) {
            findings.add(new Finding("paused", ready, remedyOfPause(queue)));
        } else {
            explainReady(ready);
        }
        explainHeld();
        long[] backingOff = new long[1];
        queue.forEachDelayedRedelivery(delivery.wallClockMs(), (key, untilMs) -> backingOff[0]++);
        add(
                "in-transaction",
                taken - backingOff[0] - delivery.consumers().heldCount(),
                "Their acknowledgment is not committed yet; see \"corduroy transaction list\".");
        add("delayed", backingOff[0], "They wait for their redelivery delay.");
        Destination scheduled = queue.scheduledIn();
        add("delayed", scheduled == null ? 0 : scheduled.scheduledCount(), "They wait for their delivery time.");
        return findings.isEmpty()
                ? List.of(new Finding("empty", 0, "There are no messages. Uncommitted sends are not counted."))
                : findings;
    }

    private static String remedyOfPause(Subscription subscription) {
        Destination destination = subscription.destination();
        if (!destination.isQueue() && destination.settings().paused()) {
            return "The topic is paused; run \"corduroy topic alter\" with --paused false.";
        }
        return "The " + (destination.isQueue() ? "queue" : "subscription")
                + " is paused; run \"corduroy queue resume\".";
    }

    private void explainReady(long ready) {
        List<Consumer> open = delivery.consumers().all().stream()
                .filter(each -> !each.isClosed() && each.link().isOpen())
                .toList();
        Consumer exclusive = delivery.consumers().exclusive();
        if (open.isEmpty()) {
            add("no-consumer", ready, "No consumer is connected.");
        } else if (delivery.isWithholding()
                || delivery.awaitsOutcome()
                || open.stream().allMatch(Consumer::waitsForPredecessor)) {
            add("recovering", ready, "Dispatch waits up to delivery.grace-period for a disconnected consumer.");
        } else if (open.stream().anyMatch(each -> each.canTake() && !each.exhausted)) {
            add("flowing", ready, "They are being dispatched.");
        } else if (open.stream().allMatch(delivery::isBlockedByDelay)) {
            add("delayed", ready, "They wait behind a redelivery delay, because redelivery-blocking is set.");
        } else if (exclusive != null && !matchesNothing(exclusive)) {
            add("held", ready, "They wait for exclusive " + describe(exclusive) + ".");
        } else if (exclusive != null || open.stream().allMatch(QueueDiagnosis::matchesNothing)) {
            List<String> selectors = (exclusive == null ? open : List.of(exclusive))
                    .stream()
                            .map(Consumer::selectorText)
                            .distinct()
                            .limit(MAX_NAMED)
                            .toList();
            add("no-selector-matches", ready, "No consumer's selector matches them: " + String.join("; ", selectors));
        } else if (open.stream().anyMatch(each -> each.canTake() && !matchesNothing(each))) {
            add(
                    "held",
                    ready - explainReserved(),
                    "They wait behind unacknowledged messages, for example of the same message group.");
        } else {
            add(
                    "not-receiving",
                    ready,
                    "The consumers ask for no more messages: they are busy, or their connection is not started.");
        }
    }

    /** Names the consumers that available messages are reserved for, and returns how many messages those are. */
    private long explainReserved() {
        LaneRangeSet counted = new LaneRangeSet();
        for (Consumer each : delivery.consumers().all()) {
            long before = counted.count();
            if (each.isCurrent()) {
                long own = each.sessionName().fingerprint();
                addAvailable(each.order.reserved(), releaser -> true, counted);
                addAvailable(each.order.lapsed(), releaser -> releaser != 0 && releaser != own, counted);
            }
            if (findings.size() < MAX_NAMED) {
                add(
                        "reserved",
                        counted.count() - before,
                        "Reserved for " + describe(each) + ", because the running consumers have received later"
                                + " messages. Start or close that consumer, or open a new one.");
            }
        }
        return counted.count();
    }

    private void addAvailable(List<LaneRange> ranges, LongPredicate byReleaser, LaneRangeSet to) {
        Subscription queue = delivery.subscription();
        for (LaneRange range : ranges) {
            LaneProgress progress = queue.lane(range.lane());
            long next = progress == null ? -1 : progress.nextAvailable(range.firstSequence());
            for (; progress != null && next >= 0 && next <= range.lastSequence() && looks < MAX_LOOKS; looks++) {
                if (byReleaser.test(queue.releaser(range.lane(), next))) {
                    to.add(range.lane(), next);
                }
                next = progress.nextAvailable(next + 1);
            }
        }
    }

    private static boolean matchesNothing(Consumer consumer) {
        return consumer.selector() != null && consumer.canTake() && consumer.exhausted && !consumer.hasSkipped();
    }

    private void explainHeld() {
        add(
                "too-large",
                delivery.consumers().all().stream()
                        .mapToLong(Consumer::tooLargeCount)
                        .sum(),
                "Their size exceeds gateway.max-message-size, a sixteenth of the server's heap or the client's own limit."
                        + " The server's log gives the size and the limit.");
        List<Consumer> holders = delivery.consumers().all().stream()
                .filter(each -> heldByClient(each) > 0)
                .sorted(Comparator.comparingLong(each -> each.recalls.activeMs))
                .toList();
        holders.stream()
                .limit(MAX_NAMED)
                .forEach(each -> add(
                        "held",
                        heldByClient(each),
                        "Held by " + describe(each) + ", which has acknowledged nothing for " + each.heldMs(nowMs)
                                + " ms."));
        add(
                "held",
                holders.stream()
                        .skip(MAX_NAMED)
                        .mapToLong(QueueDiagnosis::heldByClient)
                        .sum(),
                "Held by other consumers; see \"corduroy consumer list\".");
    }

    private static long heldByClient(Consumer consumer) {
        return consumer.heldCount() - consumer.tooLargeCount();
    }

    private static String describe(Consumer consumer) {
        return "consumer " + consumer.id() + " of connection "
                + consumer.sessionName().client();
    }

    private void add(String reason, long messages, String detail) {
        if (messages > 0) {
            findings.add(new Finding(reason, messages, detail));
        }
    }
}

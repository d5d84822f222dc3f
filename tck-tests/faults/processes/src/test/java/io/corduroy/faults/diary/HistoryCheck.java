package io.corduroy.faults.diary;

import io.corduroy.faults.diary.Work.Outcome;
import io.corduroy.faults.diary.Work.Receipt;
import io.corduroy.harness.DeliveryHistory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Replays the diaries of all applications into a {@link DeliveryHistory}, and adds two rules that need their sessions and
 * transactions: no session gets a message twice without releasing it, and a transaction's receipts and sends count
 * together. A message is identified by its sender and an increasing number.
 *
 * <p>All work must have ended: a message that has not been received counts as lost.
 */
public final class HistoryCheck {

    /** One delivery of a message. */
    private record Sight(Work work, Receipt receipt) {
        boolean isBySameSession(Sight other) {
            return work.who().equals(other.work.who()) && work.session() == other.work.session();
        }
    }

    private final long beginNs;
    private final Map<String, Work> senders = new TreeMap<>();
    private final Map<String, List<Sight>> sights = new TreeMap<>();
    /** By sender, the applications that have received its messages. */
    private final Map<String, Set<String>> receivers = new HashMap<>();

    private final DeliveryHistory history = new DeliveryHistory(this::story);
    private final List<String> violations = new ArrayList<>();

    /**
     * Judges.
     *
     * @param beginNs what times in texts are counted from
     */
    public HistoryCheck(List<Work> works, long beginNs) {
        this.beginNs = beginNs;
        List<Sight> inTime = new ArrayList<>();
        for (Work work : works) {
            work.sent().forEach(message -> senders.put(message, work));
            work.received().forEach(receipt -> inTime.add(new Sight(work, receipt)));
        }
        inTime.sort(Comparator.comparingLong(sight -> sight.receipt.atNs()));
        for (Sight sight : inTime) {
            String message = sight.receipt.message();
            sights.computeIfAbsent(message, m -> new ArrayList<>()).add(sight);
            receivers.computeIfAbsent(senderOf(message), who -> new HashSet<>()).add(sight.work.who());
        }
        senders.forEach(this::replaySend);
        inTime.forEach(this::replayDelivery);
        violations.addAll(history.violations());
        sights.forEach(this::judgeRepeats);
        works.stream()
                .filter(work -> work.transacted() && work.outcome() == Outcome.UNKNOWN)
                .forEach(this::judgeWhole);
    }

    /** One line per violation, with all that is known of the message. */
    public List<String> violations() {
        return List.copyOf(violations);
    }

    /** How many messages are certainly there and have not been consumed. */
    public long outstanding() {
        // A transaction that forwards a message leaves one, whichever way it is decided.
        long forwarded = sights.values().stream()
                .map(seen -> last(seen).work)
                .filter(work ->
                        work.outcome() == Outcome.UNKNOWN && !work.sent().isEmpty())
                .count();
        return history.outstanding() + forwarded;
    }

    /** For people: how much there was to judge. */
    public String summary() {
        long confirmed = senders.values().stream()
                .filter(work -> work.outcome() == Outcome.DONE)
                .count();
        long unknown = senders.values().stream()
                .filter(work -> work.outcome() == Outcome.UNKNOWN)
                .count();
        long again = sights.values().stream()
                .flatMap(List::stream)
                .filter(sight -> sight.receipt.again())
                .count();
        return String.format(
                Locale.ROOT,
                "%,d messages confirmed, %d of unknown fate, %d deliveries marked as repeated",
                confirmed,
                unknown,
                again);
    }

    private List<Sight> seen(String message) {
        return sights.getOrDefault(message, List.of());
    }

    private static Sight last(List<Sight> seen) {
        return seen.get(seen.size() - 1);
    }

    private void replaySend(String message, Work sender) {
        history.sent(
                senderOf(message),
                numberOf(message),
                switch (sender.outcome()) {
                    case DONE -> DeliveryHistory.Outcome.CONFIRMED;
                    case UNDONE -> DeliveryHistory.Outcome.ROLLED_BACK;
                    case UNKNOWN -> DeliveryHistory.Outcome.UNKNOWN;
                });
    }

    /**
     * Order is judged for each sending session, but not at competing applications: messages prefetched by one that
     * fails go to another, which may have received later ones (Jakarta Messaging 3.1, 4.1.2 leaves the distribution open).
     */
    private void replayDelivery(Sight sight) {
        String message = sight.receipt.message();
        String producer = senderOf(message);
        long number = numberOf(message);
        Work sender = senders.get(message);
        if (sender == null || receivers.getOrDefault(producer, Set.of()).size() > 1) {
            history.receivedInAnyOrder(sight.work.who(), producer, number, sight.receipt.again());
        } else {
            String consumer = sight.work.who() + " (from session " + sender.session() + ")";
            history.received(consumer, producer, number, sight.receipt.again());
        }
        switch (sight.work.outcome()) {
            case DONE -> history.acknowledged(producer, number);
            case UNKNOWN -> history.acknowledging(producer, number);
            case UNDONE -> {}
        }
    }

    private void judgeRepeats(String message, List<Sight> seen) {
        for (int i = 1; i < seen.size(); i++) {
            Sight before = seen.get(i - 1);
            Sight next = seen.get(i);
            boolean wasReleased = before.work.outcome() == Outcome.UNDONE && !before.work.equals(next.work);
            if (next.isBySameSession(before) && !wasReleased) {
                found("given twice to a session that lived on", message);
            }
        }
    }

    /** Work with an unknown outcome must take effect completely or not at all. */
    private void judgeWhole(Work work) {
        long sentCounts = work.sent().stream().filter(sights::containsKey).count();
        long receivedCounts = work.received().stream()
                .filter(receipt -> last(seen(receipt.message())).work.equals(work))
                .count();
        long counts = sentCounts + receivedCounts;
        long size = (long) work.sent().size() + work.received().size();
        if (counts > 0 && counts < size) {
            found(
                    "a transaction of which " + counts + " of " + size + " messages count",
                    work.sent().isEmpty()
                            ? work.received().get(0).message()
                            : work.sent().get(0));
        }
    }

    private static String senderOf(String message) {
        return message.substring(0, message.lastIndexOf('/'));
    }

    private static long numberOf(String message) {
        return Long.parseLong(message.substring(message.lastIndexOf('/') + 1));
    }

    // In words

    private void found(String what, String message) {
        violations.add(what + ": " + message + story(message));
    }

    private String story(String message) {
        StringBuilder story = new StringBuilder();
        Work sender = senders.get(message);
        if (sender != null) {
            story.append("; sent at ").append(at(sender.askedNs())).append(end(sender));
        }
        for (Sight sight : seen(message)) {
            story.append("; to ")
                    .append(sight.work.who())
                    .append(" (session ")
                    .append(sight.work.session())
                    .append(") at ")
                    .append(at(sight.receipt.atNs()))
                    .append(sight.receipt.again() ? " marked" : "")
                    .append(end(sight.work));
        }
        return story.toString();
    }

    private String end(Work work) {
        return ", " + work.outcome().name().toLowerCase(Locale.ROOT)
                + (work.endedNs() == 0 ? "" : " at " + at(work.endedNs()));
    }

    private String at(long ns) {
        return ns == 0 ? "no time" : String.format(Locale.ROOT, "%.3f s", (ns - beginNs) / 1e9);
    }
}

package io.corduroy.faults.diary;

import io.corduroy.faults.diary.Work.Outcome;
import io.corduroy.faults.diary.Work.Receipt;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks the queues' guarantees against the diaries of all applications. A message is identified by its sender and an
 * increasing number.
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

    private final List<Work> works;
    private final long beginNs;
    private final Map<String, Work> senders = new TreeMap<>();
    private final Map<String, List<Sight>> sights = new TreeMap<>();
    private final List<String> violations = new ArrayList<>();

    /**
     * Judges.
     *
     * @param beginNs what times in texts are counted from
     */
    public HistoryCheck(List<Work> works, long beginNs) {
        this.works = List.copyOf(works);
        this.beginNs = beginNs;
        for (Work work : works) {
            work.sent().forEach(message -> senders.put(message, work));
            for (Receipt receipt : work.received()) {
                sights.computeIfAbsent(receipt.message(), m -> new ArrayList<>())
                        .add(new Sight(work, receipt));
            }
        }
        sights.values().forEach(seen -> seen.sort(Comparator.comparingLong(sight -> sight.receipt.atNs())));
        senders.forEach(this::judgeSent);
        sights.forEach(this::judgeSeen);
        works.stream()
                .filter(work -> work.transacted() && work.outcome() == Outcome.UNKNOWN)
                .forEach(this::judgeWhole);
        judgeOrder();
    }

    /** One line per violation, with all that is known of the message. */
    public List<String> violations() {
        return List.copyOf(violations);
    }

    /** How many messages are certainly there and have not been consumed. */
    public long outstanding() {
        return Stream.concat(senders.keySet().stream(), sights.keySet().stream())
                .distinct()
                .filter(message -> {
                    List<Sight> seen = seen(message);
                    Work sender = senders.get(message);
                    return seen.isEmpty()
                            ? sender != null && sender.outcome() == Outcome.DONE
                            : remainsAfter(last(seen).work);
                })
                .count();
    }

    /** A transaction that forwards a message leaves one, whichever way it is decided. */
    private static boolean remainsAfter(Work receiving) {
        return receiving.outcome() == Outcome.UNDONE
                || (receiving.outcome() == Outcome.UNKNOWN && !receiving.sent().isEmpty());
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

    private void judgeSent(String message, Work sender) {
        if (sender.outcome() == Outcome.DONE && seen(message).isEmpty()) {
            found("confirmed and lost", message);
        }
        if (sender.outcome() == Outcome.UNDONE && !seen(message).isEmpty()) {
            found("rolled back or refused, and delivered", message);
        }
    }

    private void judgeSeen(String message, List<Sight> seen) {
        if (!senders.containsKey(message)) {
            found("sent by nobody", message);
        }
        for (int i = 1; i < seen.size(); i++) {
            Sight before = seen.get(i - 1);
            Sight next = seen.get(i);
            if (!next.receipt.again()) {
                found("seen before and not marked JMSRedelivered", message);
            }
            boolean wasReleased = before.work.outcome() == Outcome.UNDONE && !before.work.equals(next.work);
            if (next.isBySameSession(before) && !wasReleased) {
                found("given twice to a session that lived on", message);
            } else if (before.work.outcome() == Outcome.DONE) {
                found("acknowledged and delivered again", message);
            }
        }
        if (last(seen).work.outcome() == Outcome.UNDONE) {
            found("given back and lost", message);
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

    /**
     * An application sees the messages of a sending session for the first time in send order, whatever JMSRedelivered says.
     * Competing applications are not judged: messages prefetched by one that fails go to another, which may have
     * received later ones (Jakarta Messaging 3.1, 4.1.2 leaves the distribution open).
     */
    private void judgeOrder() {
        Map<String, Set<String>> receivers = new HashMap<>();
        sights.forEach((message, seen) -> {
            Set<String> ofSender = receivers.computeIfAbsent(senderOf(message), who -> new HashSet<>());
            seen.forEach(sight -> ofSender.add(sight.work.who()));
        });
        Map<String, Long> latest = new HashMap<>();
        for (Work work : works) {
            for (Receipt receipt : work.received()) {
                Work sender = senders.get(receipt.message());
                if (sender == null
                        || !seen(receipt.message()).get(0).receipt.equals(receipt)
                        || receivers.getOrDefault(sender.who(), Set.of()).size() > 1) {
                    continue;
                }
                long number = Long.parseLong(
                        receipt.message().substring(receipt.message().lastIndexOf('/') + 1));
                Long before = latest.put(work.who() + " " + sender.who() + " " + sender.session(), number);
                if (before != null && before >= number) {
                    found("out of order, after number " + before, receipt.message());
                }
            }
        }
    }

    private static String senderOf(String message) {
        return message.substring(0, message.lastIndexOf('/'));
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

package io.corduroy.faults.diary;

import io.corduroy.faults.diary.Work.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** When some applications were served: told that what they have sent is there, or given a message. */
public final class Service {
    private final List<Work> works;

    /**
     * Looks at a part of the applications.
     *
     * @param side how their names begin
     */
    public Service(List<Work> works, String side) {
        this.works = works.stream().filter(work -> work.who().startsWith(side)).toList();
    }

    /** A sender's wait for a confirmation. */
    public record Pause(long fromNs, long toNs) {
        /** How long it lasts. */
        public long ms() {
            return (toNs - fromNs) / 1_000_000;
        }

        private static Pause longer(Pause one, Pause other) {
            return other.toNs - other.fromNs > one.toNs - one.fromNs ? other : one;
        }
    }

    /** The longest that began between two moments: from the last confirmation of one who sends to his next. */
    public Pause longestPause(long fromNs, long toNs) {
        TreeMap<String, Long> latest = new TreeMap<>();
        Pause longest = new Pause(fromNs, fromNs);
        for (Work work : works) {
            if (isSend(work)) {
                latest.putIfAbsent(work.who(), fromNs);
            }
            if (isSend(work) && work.outcome() == Outcome.DONE && work.endedNs() >= fromNs) {
                Pause pause = new Pause(latest.getOrDefault(work.who(), fromNs), work.endedNs());
                longest = pause.fromNs < toNs ? Pause.longer(longest, pause) : longest;
                latest.put(work.who(), work.endedNs());
            }
        }
        for (long lastNs : latest.values()) {
            longest = Pause.longer(longest, new Pause(lastNs, toNs)); // and nothing came after it
        }
        return longest;
    }

    /** Excludes applications that send only after they receive. */
    private static boolean isSend(Work work) {
        return !work.sent().isEmpty() && work.received().isEmpty();
    }

    /** Who was served between two moments, and how; a line each. */
    public List<String> between(long fromNs, long toNs) {
        List<String> served = new ArrayList<>();
        for (Work work : works) {
            if (!work.sent().isEmpty()
                    && work.outcome() == Outcome.DONE
                    && work.endedNs() >= fromNs
                    && work.endedNs() < toNs) {
                served.add(work.who() + " was told that " + work.sent().get(0) + " is there, "
                        + ms(work.endedNs() - fromNs) + " ms after the last moment for it");
            }
            for (Work.Receipt receipt : work.received()) {
                if (receipt.atNs() >= fromNs && receipt.atNs() < toNs) {
                    served.add(work.who() + " was given " + receipt.message() + ", " + ms(receipt.atNs() - fromNs)
                            + " ms after the last moment for it");
                }
            }
        }
        return served;
    }

    private static long ms(long ns) {
        return ns / 1_000_000;
    }
}

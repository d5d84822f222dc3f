package io.corduroy.simulation.mirror;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that the contents of a server are the result of a consistent prefix of the history. It looks for work that must be
 * in the prefix and cannot be.
 */
final class PrefixCheck {

    private final WorkHistory history;
    private final long arrivalUs;
    private final List<Work.Message> delivered;
    private final Set<Work.Message> present;
    private final Set<Work> recovered;

    /** What a client knew at this time is in the prefix. */
    private long reachedUs;

    /** Why work cannot be in the prefix. */
    private final Map<Work, String> excluded = new HashMap<>();

    /**
     * @param askedUs when the cut was asked for
     * @param arrivalUs when it arrived
     * @param delivered what the server delivers after the recovery of its branches, in that order
     * @param recovered the branches that it listed as prepared, which were then decided as in the history or rolled back
     */
    PrefixCheck(WorkHistory history, long askedUs, long arrivalUs, List<Work.Message> delivered, Set<Work> recovered) {
        this.history = history;
        this.arrivalUs = arrivalUs;
        this.delivered = delivered;
        this.recovered = recovered;
        present = new HashSet<>(delivered);
        reachedUs = askedUs;
    }

    /** A server that has everything, and whose queues are empty. */
    static PrefixCheck ofDrained(WorkHistory history) {
        return new PrefixCheck(history, Work.NEVER - 1, Work.NEVER - 1, List.of(), Set.of());
    }

    Optional<String> violation() {
        Map<String, Integer> lastPresent = new HashMap<>();
        for (Work.Message message : delivered) {
            Integer last = lastPresent.put(message.route, message.number);
            if (last != null && last >= message.number) {
                return Optional.of(message + " is delivered " + (last == message.number ? "twice" : "after " + last));
            }
        }
        for (int i = history.works.size() - 1; i >= 0; i--) {
            Work work = history.works.get(i);
            exclusion(work).ifPresent(why -> excluded.put(work, why));
            if (work.requestedUs <= arrivalUs
                    && (recovered.contains(work) || work.sends.stream().anyMatch(present::contains))) {
                reachedUs = Math.max(reachedUs, work.requestedUs);
            }
        }
        Set<Work.Message> consumed = new HashSet<>();
        for (Work work : history.works) {
            Optional<String> inclusion = inclusion(work, lastPresent);
            if (inclusion.isPresent() && excluded.containsKey(work)) {
                return Optional.of(work + " " + inclusion.get() + ", but " + excluded.get(work));
            } else if (inclusion.isPresent() && !work.acknowledgments.stream().allMatch(consumed::add)) {
                return Optional.of(work + " has consumed a message that earlier work has consumed too");
            } else if (recovered.contains(work) && (work.endedUs <= reachedUs || work.requestedUs > arrivalUs)) {
                return Optional.of(work + " is listed as prepared, but it had ended or not begun");
            } else if (!recovered.contains(work) && work.preparedUs <= reachedUs && work.decidedUs > arrivalUs) {
                return Optional.of(work + " was prepared before the cut, but it is not listed");
            }
        }
        return Optional.empty();
    }

    /** Why work must have taken effect. */
    private Optional<String> inclusion(Work work, Map<String, Integer> lastPresent) {
        if (work.knownUs <= reachedUs) {
            return Optional.of("was confirmed before the cut");
        } else if (work.isToCommit() && (work.preparedUs <= reachedUs || recovered.contains(work))) {
            return Optional.of("was prepared and is committed");
        }
        for (Work.Message message : work.sends) {
            if (present.contains(message)) {
                return Optional.of("has left " + message);
            } else if (work.knownUs != Work.NEVER && message.number < lastPresent.getOrDefault(message.route, -1)) {
                return Optional.of("precedes a message of its session that is there");
            }
        }
        return Optional.empty();
    }

    /** Why work cannot have taken effect. All later work has been looked at. */
    private Optional<String> exclusion(Work work) {
        if (work.aborted || work.requestedUs > arrivalUs || (work.kind == Work.Kind.BRANCH && !work.isToCommit())) {
            return Optional.of("it was not committed by then");
        }
        for (Work.Message message : work.acknowledgments) {
            if (present.contains(message)) {
                return Optional.of(message + ", which it acknowledged, is delivered again");
            }
        }
        for (Work.Message message : work.sends) {
            if (!present.contains(message) && message.consumers.stream().allMatch(excluded::containsKey)) {
                return Optional.of(message + " is lost");
            }
        }
        return Optional.empty();
    }
}

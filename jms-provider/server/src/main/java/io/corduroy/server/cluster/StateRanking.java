package io.corduroy.server.cluster;

import io.corduroy.broker.state.StateDigests.Digest;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Says which replicas have the state that all of them should have. A replica that misread its checkpoint has ignored moves and
 * acknowledgments, so the best state has the most enqueued messages, then has lost none, and then has the fewest pending ones.
 */
final class StateRanking {
    private static final Comparator<State> BEST_FIRST = Comparator.<State>comparingLong(each -> -each.digest.enqueued())
            .thenComparing(State::hasLostMessages)
            .thenComparingLong(each -> each.digest.pending())
            .thenComparingLong(each -> each.digest.hash());

    private record State(Digest digest, boolean hasLostMessages) {}

    private StateRanking() {}

    /** The nodes with the best state, in ascending order, at the latest position of which all have a digest; empty if there is none. */
    static Optional<List<Integer>> best(Map<Integer, DigestNote> byNode) {
        return byNode.values().stream()
                .flatMap(note -> note.digests().stream())
                .map(Digest::position)
                .filter(position -> byNode.values().stream()
                        .allMatch(note -> note.at(position).isPresent()))
                .max(Comparator.naturalOrder())
                .map(position -> bestAt(position, byNode));
    }

    private static List<Integer> bestAt(long position, Map<Integer, DigestNote> byNode) {
        Map<Integer, State> states = new TreeMap<>();
        byNode.forEach(
                (node, note) -> states.put(node, new State(note.at(position).orElseThrow(), note.hasLostMessages())));
        Digest best = states.values().stream().min(BEST_FIRST).orElseThrow().digest;
        states.values().removeIf(each -> !best.equals(each.digest));
        return List.copyOf(states.keySet());
    }
}

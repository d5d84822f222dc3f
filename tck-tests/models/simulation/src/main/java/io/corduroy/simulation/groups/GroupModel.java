package io.corduroy.simulation.groups;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The invariants of a consumer group: one leader and one assignment per generation, no commit from a superseded
 * generation or a replaced member, and for each partition an offset that no confirmed commit has overwritten.
 */
final class GroupModel {
    private static final long NEVER = Long.MAX_VALUE;

    private final Consumer<String> violated;
    private final Map<Integer, String> leaders = new HashMap<>();
    private final Map<Integer, Map<Integer, String>> owners = new HashMap<>();
    private final Map<String, String> currentIds = new HashMap<>();
    private final List<Commit> commits = new ArrayList<>();
    private int newestGeneration;
    private long tick;

    /** One request. Its offset is its index, so a fetched offset names its commit. */
    static final class Commit {
        final long offset;
        private final int generation;
        private final List<Integer> partitions;
        private final boolean fenced;
        private final long startTick;

        /** When it was confirmed or first fetched. */
        private long knownTick = NEVER;

        private boolean refused;

        private Commit(long offset, int generation, List<Integer> partitions, boolean fenced, long startTick) {
            this.offset = offset;
            this.generation = generation;
            this.partitions = partitions;
            this.fenced = fenced;
            this.startTick = startTick;
        }

        private boolean follows(Commit other) {
            return generation > other.generation || startTick > other.knownTick;
        }

        @Override
        public String toString() {
            return "offset " + offset + " of generation " + generation;
        }
    }

    GroupModel(Consumer<String> violated) {
        this.violated = violated;
    }

    int newestGeneration() {
        return newestGeneration;
    }

    /**
     * A member has joined.
     *
     * @param seat the instance ID of a static member, otherwise its member ID
     * @param assigns whether it was told to compute the assignment
     */
    void onJoined(int generation, String seat, String memberId, boolean assigns) {
        newestGeneration = Math.max(newestGeneration, generation);
        currentIds.put(seat, memberId);
        String leader = assigns ? leaders.putIfAbsent(generation, seat) : null;
        if (leader != null && !leader.equals(seat)) {
            violated.accept("generation " + generation + " has the leaders " + leader + " and " + seat);
        }
    }

    void onAssigned(int generation, String seat, List<Integer> partitions) {
        Map<Integer, String> known = owners.computeIfAbsent(generation, any -> new HashMap<>());
        for (int partition : partitions) {
            String owner = known.putIfAbsent(partition, seat);
            if (owner != null && !owner.equals(seat)) {
                violated.accept("partition " + partition + " has the owners " + owner + " and " + seat
                        + " in generation " + generation);
            }
        }
    }

    Commit committing(int generation, String seat, String memberId, List<Integer> partitions) {
        boolean fenced = generation < newestGeneration || !memberId.equals(currentIds.get(seat));
        Commit commit = new Commit(commits.size(), generation, partitions, fenced, ++tick);
        commits.add(commit);
        return commit;
    }

    void onCommitted(Commit commit) {
        commit.knownTick = Math.min(commit.knownTick, ++tick);
        if (commit.fenced) {
            violated.accept("accepted from a superseded generation or a replaced member: " + commit);
        }
    }

    void onRefused(Commit commit) {
        commit.refused = true;
        if (commit.knownTick != NEVER) {
            violated.accept("fetched, and then refused: " + commit);
        }
    }

    /** Marks the start of a fetch. */
    long now() {
        return ++tick;
    }

    /** @param offset negative if the coordinator has none */
    void onFetched(long startTick, int partition, long offset) {
        Commit fetched = offset >= 0 && offset < commits.size() ? commits.get((int) offset) : null;
        if (offset >= 0
                && (fetched == null || fetched.refused || fetched.fenced || !fetched.partitions.contains(partition))) {
            violated.accept("partition " + partition + " has the offset " + offset + ", which was not committed");
            return;
        }
        commits.stream()
                .filter(each -> each.knownTick < startTick && each.partitions.contains(partition))
                .filter(each -> fetched == null || each.follows(fetched))
                .findFirst()
                .ifPresent(forgotten -> violated.accept(
                        "forgotten: " + forgotten + " for partition " + partition + ", which has " + fetched));
        if (fetched != null) {
            fetched.knownTick = Math.min(fetched.knownTick, ++tick);
        }
    }

    /** Whether each partition has a confirmed commit of the newest generation that started after a tick. */
    boolean hasCommitsSince(long startTick, int partitions) {
        return commits.stream()
                        .filter(each -> each.startTick > startTick && each.knownTick != NEVER)
                        .filter(each -> each.generation == newestGeneration)
                        .flatMap(each -> each.partitions.stream())
                        .distinct()
                        .count()
                == partitions;
    }
}

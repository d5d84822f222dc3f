package io.corduroy.replication;

import io.corduroy.log.LogConfig;
import io.corduroy.log.RecordBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;

/** Nodes with one replica each, a faulty network and disks, and arbitrary nominations. A seed determines one run. */
final class SimulatedCluster implements NodeEnvironment {
    private static final long MS = 1_000_000L;

    private final Random random;
    private final SafetyRules rules;
    private final Judge judge = new Judge();
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final double[] clockRates;
    private final boolean[][] cut;
    private final long[] fixedDelaysNs;
    private final int lossPercent;
    private final int nominationPercent;
    private final FaultScenarios misfortunes;
    private ReplicaConfig config;
    private long nowNs;
    private int sentCount;
    private long sentBatchBytes;
    private long eventCount;
    private long highestNominated;
    private int messageCount;
    private boolean calm;
    private boolean deleting;
    private Optional<Membership> wished = Optional.empty();
    /** When a node came to its present disk last. */
    private long lostNs;

    private Optional<Integer> better = Optional.empty();

    List<SimulatedNode> nodes() {
        return nodes;
    }

    private record Event(long atNs, long number, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return atNs != other.atNs ? Long.compare(atNs, other.atNs) : Long.compare(number, other.number);
        }
    }

    SimulatedCluster(long seed, SafetyRules rules) {
        this(new Random(seed), rules, 3 + 2 * (int) (seed % 2), false);
    }

    /** Replicas acknowledge before fsync and take a new disk ID after a power loss. */
    static SimulatedCluster acknowledgingWritten(long seed, SafetyRules rules) {
        SimulatedCluster cluster = new SimulatedCluster(seed, rules);
        cluster.restartWith(cluster.config.vouchingForWritten());
        return cluster;
    }

    void restartWith(ReplicaConfig changed) {
        config = changed;
        for (SimulatedNode node : nodes) {
            node.stop(false);
            node.start();
        }
    }

    /** Nothing happens but what a test wants. */
    static SimulatedCluster calm(int nodeCount) {
        return new SimulatedCluster(new Random(1), new SafetyRules(), nodeCount, true);
    }

    private SimulatedCluster(Random random, SafetyRules rules, int count, boolean calm) {
        this.random = random;
        this.rules = rules;
        this.calm = calm;
        int voters = count == 5 && !calm && random.nextBoolean() ? 5 : 3;
        lossPercent = random.nextInt(3) == 0 ? 10 : 0;
        nominationPercent = random.nextInt(3) == 0 ? 15 : 2;
        config = calm || random.nextBoolean()
                ? new ReplicaConfig(80 * MS, 10 * MS, 4096, 1024, 2048, 1 << 30, false, ReplicaTuning.DEFAULTS)
                : new ReplicaConfig(
                        80 * MS, 10 * MS, 1, 1, 0, 1 << 30, false, ReplicaTuning.DEFAULTS); // one batch after the other
        clockRates = new double[count];
        deleting = !calm && random.nextBoolean();
        cut = new boolean[count][count];
        fixedDelaysNs = new long[count];
        List<Integer> voting = new ArrayList<>();
        for (int node = 0; node < voters; node++) {
            voting.add(node);
        }
        Membership first = new Membership(voting, List.of());
        for (int node = 0; node < count; node++) {
            Membership known = node < voters || calm ? first : Membership.of(node, node - voters); // who comes later
            nodes.add(new SimulatedNode(node, this, known, random.nextLong()));
            clockRates[node] = 0.96 + random.nextInt(9) / 100.0;
        }
        nodes.forEach(SimulatedNode::start);
        misfortunes = new FaultScenarios(this, random);
    }

    @Override
    public boolean isDeleting() {
        return deleting;
    }

    void deleteWhatIsApplied() {
        deleting = true;
    }

    /** For nodes that are started from now on. */
    void configure(long keepBytes, long copyBytesPerSecond) {
        config = config.withCopying(keepBytes, copyBytesPerSecond);
    }

    @Override
    public SafetyRules rules() {
        return rules;
    }

    @Override
    public ReplicaConfig config() {
        return config;
    }

    @Override
    public LogConfig logConfig() {
        return SimulatedNode.LOG;
    }

    /** How many messages were sent so far. */
    int sentCount() {
        return sentCount;
    }

    /** The size of all batches that were sent so far. */
    long sentBatchBytes() {
        return sentBatchBytes;
    }

    Judge judge() {
        return judge;
    }

    @Override
    public long nowNs() {
        return nowNs;
    }

    @Override
    public long clockNs(int node) {
        return (long) (nowNs * clockRates[node]) + 1_000_000_000_000L * (node - 1); // node 0 is below 0
    }

    @Override
    public void schedule(long delayNs, Object work, Runnable action) {
        schedule(delayNs, action);
    }

    void schedule(long delayNs, Runnable action) {
        events.add(new Event(nowNs + delayNs, eventCount++, action));
    }

    @Override
    public long diskDelayNs() {
        return !calm && random.nextInt(50) == 0 ? random.nextInt(150) * MS : random.nextInt(2_000_000);
    }

    @Override
    public long newDisk(int node) {
        lostNs = nowNs;
        return random.nextLong();
    }

    @Override
    public boolean isDiskAhead() {
        return random.nextBoolean();
    }

    @Override
    public void onCommitted(int node, long epoch, RecordBatch batch) {
        judge.onCommitted(node, epoch, batch);
    }

    @Override
    public void send(int from, int to, PeerMessage message) {
        sentCount++;
        if (message instanceof PeerMessage.AppendRequest request) {
            sentBatchBytes += request.endPosition() - request.position();
        }
        judge.onSaid(from, to, message);
        if (cut[from][to] || misfortunes.swallows(from, message) || (!calm && random.nextInt(100) < lossPercent)) {
            return;
        }
        int replicas = !calm && random.nextInt(50) == 0 ? 2 : 1;
        for (int i = 0; i < replicas; i++) {
            long delay = !calm && random.nextInt(30) == 0 ? random.nextInt(200) * MS : random.nextInt(1_000_000);
            schedule(
                    fixedDelaysNs[to] > 0 ? fixedDelaysNs[to] : delay,
                    () -> nodes.get(to).receive(from, message));
        }
    }

    /** Makes everything sent to a node take this long, so that it also arrives in order. */
    void delayTo(int node, long delayNs) {
        fixedDelaysNs[node] = delayNs;
    }

    // Nominations

    @Override
    public void onOutdated(long votedEpoch) {
        highestNominated = Math.max(highestNominated, votedEpoch);
    }

    @Override
    public void onBetter(int node) {
        better = Optional.of(node);
    }

    /** Whom a voter has recommended last. */
    Optional<Integer> better() {
        return better;
    }

    void nominate(int node, long epoch) {
        highestNominated = Math.max(highestNominated, epoch);
        for (SimulatedNode each : nodes) {
            if (each.isUp() && (calm || random.nextInt(4) > 0)) {
                each.replica().onNominated(epoch, node, each.clockNs());
                each.settle();
            }
        }
    }

    // The course of events

    /** Trouble for a while, then peace: everything must come to agree. */
    void run(int steps) {
        if (random.nextInt(4) > 0) {
            found();
        } else {
            misfortunes.beginWithoutOne();
        }
        for (int i = 0; i < steps; i++) {
            step();
            look();
        }
        calm = true;
        mend();
        nodes.stream().filter(node -> !node.isUp()).forEach(SimulatedNode::start);
        for (int i = 0; i < 8000 && !isSettled(); i++) {
            if (i % 400 == 0 && nodes.stream().noneMatch(SimulatedCluster::isServing)) {
                nominate(better.orElse(i / 400 % nodes.size()), highestNominated + 1);
                better = Optional.empty();
            }
            advance(MS);
            look();
        }
        if (!isSettled()) {
            throw new Judge.Violation("no agreement in peace: " + describe());
        }
    }

    /** Elects the first leader without faults: that needs every node, and most faults of interest come later. */
    private void found() {
        calm = true;
        advance(100 * MS);
        nominate(0, nextEpoch());
        advance(50 * MS);
        calm = false;
    }

    /** Cuts what one node sends to another, or mends it. */
    void cut(SimulatedNode from, SimulatedNode to, boolean isCut) {
        cut[from.number][to.number] = isCut;
    }

    long nextEpoch() {
        return highestNominated + 1;
    }

    void appendEverywhere() {
        for (SimulatedNode node : nodes) {
            node.append("m" + messageCount++, random.nextInt(200));
        }
    }

    private void step() {
        advance(random.nextInt(4) * MS);
        if (random.nextInt(100) < nominationPercent) {
            nominate(random.nextInt(nodes.size()), highestNominated + random.nextInt(4) - 1);
        }
        switch (random.nextInt(100)) {
            case 2 -> crash(any(), random.nextInt(100) * MS);
            case 9 -> misfortunes.next();
            case 3, 4 -> cut[random.nextInt(nodes.size())][random.nextInt(nodes.size())] = random.nextBoolean();
            case 5 -> isolate(random.nextInt(nodes.size()), random.nextBoolean());
            case 6 -> nodes.forEach(SimulatedNode::checkpoint);
            case 7 -> changeMembership();
            case 10 -> wishForOthers();
            case 8 -> mend();
            default -> appendEverywhere();
        }
    }

    void crash(SimulatedNode node, long pauseNs) {
        if (node.isUp() && !calm) {
            boolean powerCut = random.nextBoolean();
            if (!powerCut || !config.acknowledgesWritten()) {
                node.stop(powerCut);
            } else if (canSpare(node)) {
                node.losePower();
            } else {
                node.stop(false);
            }
            startLater(node, pauseNs);
        }
    }

    @Override
    public void startLater(SimulatedNode node, long pauseNs) {
        schedule(pauseNs, () -> {
            if (!node.isUp()) {
                node.start();
            }
        });
    }

    /** A node loses its disk, if a majority of the voters keeps theirs: with more than that no partition could go on, however right it is. */
    void loseDisk(SimulatedNode node, long pauseNs) {
        if (canSpare(node)) {
            node.loseDisk();
            startLater(node, pauseNs);
        }
    }

    private boolean canSpare(SimulatedNode node) {
        return nodes.stream().anyMatch(leader -> isServing(leader) && leader.canSpare(node, nodes));
    }

    private static boolean isServing(SimulatedNode node) {
        return node.isUp() && node.replica().isServing(node.clockNs());
    }

    void mend() {
        for (boolean[] row : cut) {
            Arrays.fill(row, false);
        }
    }

    SimulatedNode any() {
        return nodes.get(random.nextInt(nodes.size()));
    }

    void isolate(int node, boolean isolated) {
        for (int other = 0; other < nodes.size(); other++) {
            cut[node][other] = isolated;
            cut[other][node] = isolated;
        }
    }

    void changeMembership() {
        for (SimulatedNode node : nodes) {
            if (node.isUp() && node.replica().isLeading() && node.votesLost(node, nodes) == 0) {
                Membership now = node.replica().membership();
                int changed = random.nextInt(nodes.size());
                List<Integer> voters = new ArrayList<>(now.voters());
                List<Integer> learners = new ArrayList<>(now.learners());
                if (voters.contains(changed) && voters.size() > 2) {
                    voters.remove((Integer) changed);
                } else if (learners.remove((Integer) changed)) {
                    voters.add(changed);
                } else if (!voters.contains(changed)) {
                    learners.add(changed);
                }
                node.replica().changeMembership(new Membership(voters, learners), node.clockNs());
                node.settle();
            }
        }
    }

    /** Leaders are to bring the partition to three nodes, whichever have it now. */
    private void wishForOthers() {
        List<Integer> numbers = new ArrayList<>();
        nodes.forEach(node -> numbers.add(node.number));
        Collections.shuffle(numbers, random);
        wishFor(new Membership(numbers.subList(0, 3), List.of()));
    }

    void wishFor(Membership others) {
        wished = Optional.of(others);
    }

    /** The target membership, if any. */
    @Override
    public Optional<Membership> wished() {
        // Until a leader misses who has lost its vote, it might send away another one who would be needed then: two at
        // once are more than some memberships can spare.
        return nowNs - lostNs < config.boundNs() ? Optional.empty() : wished;
    }

    /** Lets time pass, with a tick for each node every two milliseconds. */
    void advance(long durationNs) {
        for (long end = nowNs + durationNs; nowNs < end; ) {
            advanceWithoutTicks(Math.min(end - nowNs, 2 * MS));
            nodes.forEach(SimulatedNode::tick);
        }
    }

    /** Lets networks and disks work. No heartbeat is sent meanwhile. */
    void advanceWithoutTicks(long durationNs) {
        long end = nowNs + durationNs;
        for (Event event = events.peek(); event != null && event.atNs <= end; event = events.peek()) {
            events.remove();
            nowNs = event.atNs;
            event.action.run();
        }
        nowNs = end;
    }

    private void look() {
        List<SimulatedNode> serving = new ArrayList<>();
        for (SimulatedNode node : nodes) {
            if (node.isUp() && node.replica().isLeading()) {
                judge.onLeading(node.number, node.disk(), node.replica().epoch());
            }
            if (isServing(node)) {
                serving.add(node);
            }
        }
        for (SimulatedNode node : serving) {
            judge.onServing(node.number, node.replica().commitPosition(), serving.size());
        }
    }

    private boolean isSettled() {
        long end = judge.committedEnd();
        Membership membership = nodes.stream()
                .filter(node -> isServing(node) && node.votesLost(node, nodes) == 0)
                .findAny()
                .map(node -> node.replica().membership())
                .orElse(null);
        return membership != null
                && (wished.isEmpty() || wished.get().equals(membership))
                && nodes.stream()
                        .filter(node -> membership.isVoter(node.number))
                        .allMatch(node -> node.isUp()
                                && node.endPosition() == end
                                && node.replica().commitPosition() == end);
    }

    String describe() {
        StringBuilder text = new StringBuilder();
        wished.ifPresent(nodes -> text.append("\n  wished: ").append(nodes));
        nodes.forEach(node -> text.append("\n  ").append(node.describe()));
        return text.toString();
    }
}

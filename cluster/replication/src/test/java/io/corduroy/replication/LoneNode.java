package io.corduroy.replication;

import io.corduroy.log.FlushTask;
import io.corduroy.log.LogConfig;
import io.corduroy.log.RecordBatch;
import io.corduroy.replication.Outcome.Committed;
import io.corduroy.replication.Outcome.Said;
import java.util.ArrayList;
import java.util.List;

/** A real node in isolation: its messages are recorded, and the test drives its clock and disk. */
final class LoneNode implements NodeEnvironment {
    static final int NODES = 3;
    private static final Membership ALL = Membership.of(0, 1, 2);
    private static final long MS = 1_000_000L;
    private static final long LEASE_NS = 80 * MS;
    private static final int MOST_WORK = 100;
    private static final LogConfig LOG = SimulatedNode.LOG
            .withMaxBatchBytes(512, 512)
            .withSegmentBytes(2048, 2048)
            .withSpares(1, 1, 0);

    private final int number;
    private final SafetyRules rules;
    private final SearchBound bound;
    private final ReplicaConfig config;
    private final SimulatedNode node;
    private final List<Work> work = new ArrayList<>();
    private final List<Said> said = new ArrayList<>();
    private final List<Committed> committed = new ArrayList<>();
    private int leases;
    private int disks;

    /** What the disk has been told to do. */
    private record Work(Object what, Runnable whenDone) {}

    LoneNode(int number, SafetyRules rules, SearchBound bound) {
        this.number = number;
        this.rules = rules;
        this.bound = bound;
        config = bound.byBatch()
                ? new ReplicaConfig(LEASE_NS, LEASE_NS / 8, 1, 1, 0, 1, false, ReplicaTuning.DEFAULTS)
                : new ReplicaConfig(LEASE_NS, LEASE_NS / 8, 4096, 1024, 0, 1, false, ReplicaTuning.DEFAULTS);
        node = new SimulatedNode(number, this, ALL, newDisk(number));
        node.start();
    }

    // What can happen to it

    /** Lets something happen when so many leases have passed since the beginning. */
    void happen(ModelEvent what, int atLeases) {
        leases = atLeases;
        said.clear();
        committed.clear();
        what.effect.accept(this);
        for (int done = 0; !bound.isFragile(number) && !work.isEmpty(); done++) {
            work.remove(0).whenDone().run();
            if (done > MOST_WORK) {
                throw new IllegalStateException("there is no end to what the disk has to do");
            }
        }
        if (node.hasOpenBatch()) {
            throw new IllegalStateException("a batch is open, and no fingerprint knows what is in it");
        }
    }

    void hear(int from, PeerMessage message) {
        node.receive(from, message);
    }

    /** To others than the nominee it matters only if they lead and are to hand over. */
    void hearNomination(long epoch, int nominee) {
        if (nominee == number || node.replica().isLeading()) {
            node.replica().onNominated(epoch, nominee, node.clockNs());
            node.settle();
        }
    }

    void tick() {
        node.tick();
    }

    /** The disk has done what it was told first of a kind. */
    void finish(Class<?> kind) {
        for (Work each : work) {
            if (kind.isInstance(each.what())) {
                work.remove(each);
                each.whenDone().run();
                return;
            }
        }
    }

    /** The owner appends something; not while the disk is busy, since that would only make the batch larger. */
    void append() {
        if (work.stream().noneMatch(each -> each.what() instanceof FlushTask)) {
            node.append("of node " + number, 0);
        }
    }

    void changeMembership(Membership membership) {
        node.replica().changeMembership(membership, node.clockNs());
        node.settle();
    }

    /** What the disk has not done is lost, and everything in memory. The node starts at once; until then it might as well have been slow. */
    void cutPower() {
        node.stop(false);
        work.clear();
        node.start();
    }

    void loseDisk() {
        node.loseDisk();
        work.clear();
        node.start();
    }

    // What can be seen

    /** All that decides what it does next. */
    Fingerprint fingerprint() {
        return Fingerprint.of(List.of(node, work.stream().map(Work::what).toList()));
    }

    List<Said> said() {
        return List.copyOf(said);
    }

    List<Committed> committed() {
        return List.copyOf(committed);
    }

    List<RecordBatch> log() {
        return node.batches();
    }

    List<RecordBatch> durableLog() {
        return node.durableBatches();
    }

    long disk() {
        return node.disk();
    }

    /** The epoch in which it leads, or 0. */
    long epoch() {
        return node.replica().isLeading() ? node.replica().epoch() : 0;
    }

    long commitPosition() {
        return node.replica().commitPosition();
    }

    boolean isServing(int atLeases) {
        leases = atLeases;
        return node.replica().isServing(node.clockNs());
    }

    String describe(int atLeases) {
        leases = atLeases;
        return node.describe();
    }

    // What it has around it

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
        return LOG;
    }

    @Override
    public long nowNs() {
        return leases * LEASE_NS;
    }

    /** Node 0 is slower than the others by as much as a clock may be: its lease runs out in the very moment in which they are free to elect. */
    @Override
    public long clockNs(int ofNode) {
        return leases * (ofNode == 0 ? LEASE_NS : config.boundNs()) + 1000 * MS * ofNode;
    }

    @Override
    public long diskDelayNs() {
        return 0;
    }

    @Override
    public boolean isDiskAhead() {
        return false;
    }

    /** Node 0 has disks 1, 11, 21 and so on. */
    @Override
    public long newDisk(int ofNode) {
        return 10L * disks++ + ofNode + 1;
    }

    /** The whole log is retained, so no full copy is needed. */
    @Override
    public boolean isDeleting() {
        return false;
    }

    @Override
    public void startLater(SimulatedNode down, long pauseNs) {
        throw new IllegalStateException("nobody copies a whole log here");
    }

    @Override
    public void schedule(long delayNs, Object what, Runnable action) {
        work.add(new Work(what, action));
    }

    @Override
    public void send(int from, int to, PeerMessage message) {
        said.add(new Said(to, message));
    }

    @Override
    public void onCommitted(int ofNode, long epoch, RecordBatch batch) {
        committed.add(new Committed(epoch, batch));
    }

    @Override
    public void onOutdated(long votedEpoch) {
        // nominations ignore this feedback here
    }

    @Override
    public void onBetter(int ofNode) {
        // nor here
    }
}

package io.corduroy.simulation.groups;

import io.corduroy.simulation.script.AdminDesk;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.script.Workload;
import io.corduroy.simulation.world.Chance;

/** A consumer group of dynamic and static members. After the faults it must settle, and commit for every partition. */
public final class GroupWorkload implements Workload {
    /** The coordinator keeps 8 KiB of a record for its head, and admits no group unless records are longer. */
    public static final int RECORD_BYTES = 12 << 10;

    static final int PARTITIONS = 5;

    final Stage stage;
    final GroupModel model;
    final String name;
    private final AdminDesk desk;
    private final Chance chance;
    private long calmSince = Long.MAX_VALUE;
    private int running;
    private boolean settled;
    private boolean retired;

    public GroupWorkload(Stage stage, AdminDesk desk) {
        this.stage = stage;
        this.desk = desk;
        chance = stage.world.chance("groups");
        name = "group " + chance.between(0, 99);
        model = new GroupModel(rule -> stage.world.violated("groups: " + rule));
    }

    public GroupWorkload start() {
        for (int i = chance.between(2, 4); i > 0; i--) {
            add(chance.oneIn(2) ? "" : "static " + i);
        }
        stage.connect("", connection -> new RetiredStream(stage, desk, connection, () -> retired = true).start());
        return this;
    }

    /** Starts a process soon; the instance ID is empty for a dynamic member. */
    void add(String instanceId) {
        running++;
        Runnable join = () -> stage.connect("", connection -> new SimulatedMember(this, connection, instanceId).join());
        stage.world.after(chance.between(0L, 500_000L), join);
    }

    void onMemberEnded() {
        running--;
    }

    boolean isCalm() {
        return calmSince != Long.MAX_VALUE;
    }

    boolean isSettled() {
        settled = settled || (isCalm() && model.hasCommitsSince(calmSince, PARTITIONS));
        return settled;
    }

    @Override
    public void calmDown() {
        calmSince = model.now();
    }

    @Override
    public boolean isIdle() {
        return settled && retired && running == 0;
    }

    @Override
    public String toString() {
        return "groups: " + running + " members in generation " + model.newestGeneration() + ", settled: " + settled
                + ", offsets of the deleted stream removed: " + retired;
    }
}

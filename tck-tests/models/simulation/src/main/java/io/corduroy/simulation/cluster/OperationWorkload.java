package io.corduroy.simulation.cluster;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.simulation.history.Outcome;
import io.corduroy.simulation.script.OpenCalls;
import io.corduroy.simulation.script.Publisher;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.script.Workload;
import io.corduroy.simulation.world.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Operators who run operations that span partitions, through any node, with faults aimed at them. After the faults, each
 * must have taken effect on all partitions or on none, as its response says.
 */
public final class OperationWorkload implements Workload {
    private static final int OPERATORS = 8;
    private static final int MAX_CASES = 32;
    private static final long RETRY_US = 200_000;

    final Stage stage;
    final Chance chance;
    private final SimulatedCluster cluster;
    private final List<OperationCase> unjudged = new ArrayList<>();
    private final List<Runnable> whenCalm = new ArrayList<>();
    private int started;
    private boolean calm;

    public OperationWorkload(Stage stage, SimulatedCluster cluster) {
        this.stage = stage;
        this.cluster = cluster;
        this.chance = stage.world.chance("operations");
    }

    public OperationWorkload start() {
        for (int i = 0; i < OPERATORS; i++) {
            nextCase();
        }
        return this;
    }

    private void nextCase() {
        if (calm || started == MAX_CASES) {
            return;
        }
        OperationCase next = new OperationCase(this, "operated-" + ++started);
        unjudged.add(next);
        stage.connect(
                "",
                connection -> next.run(new Publisher(connection), () -> {
                    Runnable judge = () -> next.judge(() -> unjudged.remove(next));
                    if (calm) {
                        judge.run();
                    } else {
                        whenCalm.add(judge);
                    }
                    nextCase();
                }));
    }

    /** Calls back in a later event with the failure, if any, and the rows. */
    private void request(
            Machine machine,
            AdminVerb verb,
            Map<String, String> arguments,
            BiConsumer<Optional<Failure>, List<Map<String, String>>> then) {
        AdminRequest request = new AdminRequest(verb, new TreeMap<>(arguments));
        MachineProcess process = machine.process();
        Completion<List<Map<String, String>>> completion = Completion.of(
                rows -> stage.world.after(0, () -> then.accept(Optional.empty(), rows)),
                failure -> stage.world.after(RETRY_US, () -> then.accept(Optional.of(failure), List.of())));
        if (process == null || !machine.isAwake()) {
            completion.onFailed(OpenCalls.NODE_DOWN);
        } else {
            stage.world.note("command", request + " at node " + machine.number, machine.number);
            process.execute(request, completion);
        }
    }

    /** Repeats a creation until it has happened. */
    void create(AdminVerb verb, Map<String, String> arguments, Runnable then) {
        request(chance.pick(cluster.machines()), verb, arguments, (failure, rows) -> {
            ErrorCode code = failure.map(Failure::code).orElse(ErrorCode.DESTINATION_CONFLICT);
            if (code == ErrorCode.DESTINATION_CONFLICT || code == ErrorCode.SUBSCRIPTION_CONFLICT) {
                then.run();
            } else {
                create(verb, arguments, then);
            }
        });
    }

    /** Runs the operation under test, often with a crash of its node or of a leader shortly after its start. */
    void operate(AdminVerb verb, Map<String, String> arguments, Consumer<Outcome> then) {
        operateForRows(verb, arguments, (outcome, rows) -> then.accept(outcome));
    }

    /** The same, with the rows of the response. */
    void operateForRows(
            AdminVerb verb, Map<String, String> arguments, BiConsumer<Outcome, List<Map<String, String>>> then) {
        Machine machine = chance.pick(cluster.machines());
        if (chance.oneIn(3)) {
            boolean ofRequester = chance.oneIn(2);
            stage.world.after(chance.delayUs(chance.pick(List.of(20_000L, 100_000L, 300_000L))), () -> {
                if (!ofRequester) {
                    stage.world.inviteFault();
                } else if (!calm && machine.isAwake()) {
                    machine.crash(false);
                }
            });
        }
        request(machine, verb, arguments, (failure, rows) -> {
            Outcome outcome = Publisher.outcomeOf(failure);
            stage.totals.count("operations " + outcome);
            then.accept(outcome, rows);
        });
    }

    @Override
    public void calmDown() {
        calm = true;
        whenCalm.forEach(Runnable::run);
        whenCalm.clear();
    }

    @Override
    public boolean isIdle() {
        return calm && unjudged.isEmpty();
    }

    @Override
    public String toString() {
        return "operations: " + unjudged;
    }
}

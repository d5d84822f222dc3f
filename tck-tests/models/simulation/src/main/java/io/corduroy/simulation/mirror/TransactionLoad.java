package io.corduroy.simulation.mirror;

import io.corduroy.protocol.DestinationName;
import io.corduroy.simulation.script.Destinations;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.Chance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Applications that know the addresses of all sites: producers, forwarders from input to output queues, and their consumers. */
final class TransactionLoad {

    private static final int PRODUCERS = 2;
    private static final long RESTART_US = 100_000;
    private static final long RECOVERY_US = 500_000;

    final Stage stage;
    final WorkHistory history;

    /** All queues. */
    final List<DestinationName> queues = new ArrayList<>();

    private final Chance chance;
    private final List<DestinationName> outputs = new ArrayList<>();
    private final Set<Worker.Role> servedInCalm = Collections.newSetFromMap(new IdentityHashMap<>());
    private int retired;
    private long calmSinceUs = Work.NEVER;

    TransactionLoad(Stage stage) {
        this.stage = stage;
        history = new WorkHistory(stage.world);
        chance = stage.world.chance("transactions");
    }

    void start() {
        List<DestinationName> inputs = names("in ", chance.between(1, 2));
        outputs.addAll(names("out ", chance.between(2, 4)));
        queues.addAll(inputs);
        queues.addAll(outputs);
        List<Worker.Role> roles = new ArrayList<>();
        for (int i = 0; i < PRODUCERS; i++) {
            roles.add(new Worker.Role(Optional.empty(), queues, chance.pick(List.of(30_000L, 100_000L))));
        }
        inputs.forEach(queue -> roles.add(new Worker.Role(Optional.of(queue), outputs, pauseUs())));
        outputs.forEach(queue -> roles.add(new Worker.Role(Optional.of(queue), List.of(), pauseUs())));
        stage.connect(
                "",
                connection -> Destinations.create(connection, List.copyOf(queues), () -> {
                    roles.forEach(this::fill);
                    recover(connection);
                }));
    }

    private List<DestinationName> names(String prefix, int count) {
        return Stream.generate(() -> new DestinationName(DestinationName.Kind.QUEUE, prefix + chance.between(0, 999)))
                .distinct()
                .limit(count)
                .toList();
    }

    /** Slow consumers leave a backlog for a promotion, and fast ones let the source delete segments. */
    private long pauseUs() {
        return chance.pick(List.of(30_000L, 100_000L, 600_000L));
    }

    /** Uses an existing queue as a further output. */
    void addQueue(DestinationName queue) {
        if (!queues.contains(queue)) {
            stage.totals.count("mirrored queues on added partitions");
            queues.add(queue);
            outputs.add(queue);
            replace(new Worker.Role(Optional.of(queue), List.of(), pauseUs()));
        }
    }

    private void fill(Worker.Role role) {
        stage.connect("", connection -> new Worker(this, role, connection).start());
    }

    void replace(Worker.Role role) {
        stage.world.after(RESTART_US, () -> fill(role));
    }

    private void recover(ScriptedConnection connection) {
        Runnable again = () -> connection.after(RECOVERY_US, () -> recover(connection));
        new BranchScan(connection, history, work -> work.abandoned, again).start();
    }

    void onConfirmed(Worker.Role role, Work work) {
        stage.totals.count("confirmed " + work.kind);
        if (work.requestedUs >= calmSinceUs) {
            servedInCalm.add(role);
        }
    }

    /** Whether a producer is done, which it is once it has been served after the faults. */
    boolean retires(Worker.Role role) {
        boolean done = servedInCalm.contains(role);
        retired += done && servedInCalm.remove(role) ? 1 : 0;
        return done;
    }

    void calmDown() {
        calmSinceUs = stage.world.nowUs();
    }

    boolean isCalm() {
        return calmSinceUs != Work.NEVER;
    }

    /** What keeps the applications from having finished; empty once every message is consumed. */
    Optional<String> unfinished() {
        return retired < PRODUCERS
                ? Optional.of("no site serves the producers")
                : PrefixCheck.ofDrained(history).violation();
    }
}

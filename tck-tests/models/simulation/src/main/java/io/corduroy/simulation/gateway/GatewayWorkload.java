package io.corduroy.simulation.gateway;

import io.corduroy.openwire.wire.WireDestination;
import io.corduroy.simulation.node.SimulatedNode;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Senders and competing workers on two gateways, with the stops and faults that the seed draws. */
public final class GatewayWorkload {
    /** The queue of the jobs. */
    public static final WireDestination QUEUE = new WireDestination(WireDestination.Kind.QUEUE, "jobs");

    private static final int GATEWAYS = 2;
    private static final long HEAP_BYTES = 256 << 20;
    private static final int MOST_ANNOUNCEMENTS = 3_000;
    private static final long SECOND_US = 1_000_000;
    private static final long WORK_US = 15 * SECOND_US;

    /** Each includes those before it. */
    private enum Weather {
        STEADY,
        CLOSES,
        RESTARTS,
        FAULTS
    }

    final Stage stage;
    final Jobs jobs;
    final GatewayMutant mutant;
    final boolean closesConsumers;

    /** A closing consumer returns messages that may arrive elsewhere out of order. */
    boolean hasClosedConsumers;

    private final World world;
    private final SimulatedNode broker;
    private final Chance chance;
    private final Weather weather;
    private final Map<Integer, GatewayProcess> gateways = new TreeMap<>();
    private final List<ClassicClient> clients = new ArrayList<>();
    private final List<Worker> workers = new ArrayList<>();
    private boolean ending;

    public GatewayWorkload(Stage stage, SimulatedNode broker, GatewayMutant mutant) {
        this.stage = stage;
        this.broker = broker;
        this.mutant = mutant;
        world = stage.world;
        chance = world.chance("gateways");
        jobs = new Jobs(world);
        weather = chance.pick(List.of(Weather.values()));
        closesConsumers = weather != Weather.STEADY;
    }

    /** Runs the world to the end, or to the first violation. */
    public void run() {
        for (int number = 1; number <= GATEWAYS; number++) {
            start(number);
        }
        for (int count = chance.between(1, 4); count > 0; count--) {
            workers.add(new Worker(this, count));
        }
        for (int count = chance.between(1, 5); count > 0; count--) {
            clients.add(new JobSender(this, count));
        }
        clients.addAll(workers);
        clients.add(new Publisher(this));
        clients.forEach(client -> world.after(chance.between(0, SECOND_US), client::connect));
        look();
        if (weather.compareTo(Weather.RESTARTS) >= 0) {
            world.after(chance.between(0, 3 * SECOND_US), this::disturb);
        }
        world.run(world.nowUs() + WORK_US);
        ending = true;
        world.run(world.nowUs() + 60 * SECOND_US);
        clients.stream()
                .filter(client -> !client.hasFinished() && world.violations().isEmpty())
                .forEach(client -> world.violated(client.name + " still waits for a response"));
        if (world.violations().isEmpty()) {
            sweep();
        }
    }

    private void sweep() {
        if (gateways.values().stream().anyMatch(each -> each.gateway.chargedBytes() != 0)) {
            world.violated("ended connections have left memory charged");
        }
        new Sweeper(this).connect();
        world.run(world.nowUs() + 15 * SECOND_US);
        if (world.violations().isEmpty()) {
            jobs.judgeEnd();
        }
    }

    boolean isEnding() {
        return ending;
    }

    GatewayProcess anyGateway(Chance choice) {
        return Objects.requireNonNull(gateways.get(choice.between(1, GATEWAYS)));
    }

    private void start(int number) {
        gateways.put(number, new GatewayProcess(stage, chance, mutant, number, gateways, HEAP_BYTES));
    }

    private void look() {
        workers.forEach(Worker::look);
        if (stage.totals.of("announcements") > MOST_ANNOUNCEMENTS) {
            world.violated("a gateway and the broker exchange frames without progress");
        }
        world.after(SECOND_US / 2, this::look);
    }

    private void restartBroker(Runnable next) {
        jobs.onRestarting();
        broker.restartInOrder(() -> {
            jobs.onRestarted();
            next.run();
        });
    }

    /** One at a time, as an operator restarts nodes. */
    private void disturb() {
        if (ending) {
            return;
        }
        Runnable next = () -> world.after(chance.between(SECOND_US, 4 * SECOND_US), this::disturb);
        GatewayProcess gateway = anyGateway(chance);
        Runnable restart = () -> world.after(chance.between(0, SECOND_US), () -> start(gateway.number()));
        jobs.onDisturbance();
        hasClosedConsumers = true;
        switch (chance.between(0, weather == Weather.FAULTS ? 6 : 2)) {
            case 0 -> {
                stage.totals.count("gateways stopped");
                jobs.onStopping();
                gateway.stop(() -> {
                    restart.run();
                    next.run();
                });
            }
            case 1 -> restartBroker(next); // a drain
            case 2 -> { // a node that also leads
                jobs.onStopping();
                gateway.stop(() -> {
                    restart.run();
                    restartBroker(next);
                });
            }
            case 3 -> {
                stage.totals.count("gateways killed");
                jobs.onCrash();
                gateway.kill();
                restart.run();
                next.run();
            }
            case 4 -> {
                jobs.onCrash();
                broker.crash(chance.oneIn(2));
                world.after(2 * SECOND_US, next);
            }
            default -> {
                chance.pick(clients).cut();
                next.run();
            }
        }
    }
}

package io.corduroy.simulation.application;

import io.corduroy.client.engine.EngineConfig;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.replay.Replayer;
import io.corduroy.simulation.script.AdminDesk;
import io.corduroy.simulation.script.Workload;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Ingredient;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.List;

/** All applications of a run. Starts, kills and restarts them, and adds the final consumers. */
public final class Population {

    private static final long RESPAWN_US = 500_000;

    private final World world;
    private final SimulatedNetwork network;
    private final Ledger ledger;
    private final NodeView node;
    private final AdminDesk desk;
    private final Scenario scenario;
    private final Chance chance;
    private final ReplyAddresses replyAddresses = new ReplyAddresses();
    private final List<Place> places = new ArrayList<>();
    private final List<Workload> workloads = new ArrayList<>();
    private boolean calm;
    private int spawned;

    /** A role in the run: its application may die, and another takes its place. */
    private static final class Place {
        final Scenario.Role role;
        final DecisionLog log;
        Application application;

        Place(Scenario.Role role, DecisionLog log, Application application) {
            this.role = role;
            this.log = log;
            this.application = application;
        }
    }

    public Population(
            World world, SimulatedNetwork network, Ledger ledger, NodeView node, AdminDesk desk, Scenario scenario) {
        this.world = world;
        this.network = network;
        this.ledger = ledger;
        this.node = node;
        this.desk = desk;
        this.scenario = scenario;
        chance = world.chance("population");
    }

    /** Starts one application per role. */
    public void start() {
        scenario.roles().forEach(this::fill);
        scenario.audience()
                .ifPresent(audience -> audience.startPublishersBy(role -> {
                    if (!calm) {
                        fill(role);
                    }
                }));
        watch();
        if (scenario.mayHaveReplays() && world.chance("replays").oneIn(Integer.getInteger("replays.every", 6))) {
            startReplayer();
        }
    }

    private void startReplayer() {
        if (calm) {
            return;
        }
        EngineConfig config = configOf(++spawned, "", -1);
        boolean wildcards = scenario.roles().stream()
                .flatMap(role -> role.sessions().stream())
                .flatMap(session -> session.consumers().stream())
                .anyMatch(consumer -> TopicPattern.of(consumer.destination()).isPresent());
        Replayer replayer = new Replayer(
                world,
                network,
                desk,
                ledger,
                config,
                wildcards,
                partition -> node.onAttached(config.instance(), partition));
        workloads.add(replayer);
        replayer.start(this::startReplayer);
    }

    /** Adds a workload that has started. */
    public void add(Workload workload) {
        workloads.add(workload);
    }

    /** Starts applications for a queue that was created during the run. */
    public void addQueue(DestinationName queue) {
        scenario.addQueue(queue).forEach(this::fill);
    }

    private void fill(Scenario.Role role) {
        DecisionLog log = new DecisionLog("manager " + places.size());
        places.add(new Place(role, log, spawn(role, log)));
    }

    private void watch() {
        world.after(RESPAWN_US, () -> {
            for (Place place : places) {
                if (place.application.isGone() && (!calm || place.role.outlivesTrouble())) {
                    place.application.kill(); // kills its remaining connections
                    place.application = spawn(place.role, place.log);
                    if (calm) {
                        place.application.calmDown();
                    }
                }
            }
            watch();
        });
    }

    private Application spawn(Scenario.Role role, DecisionLog log) {
        List<SimulatedClient> clients = new ArrayList<>();
        for (int i = 0; i < role.connections(); i++) {
            clients.add(connection(role));
        }
        Application application = new Application(clients);
        if (role.profession() == ApplicationKind.GLOBAL) {
            Chance dice = world.chance(clients.get(0).name + " transactions");
            application.coordinate(new SimulatedTransactionManager(world, ledger, dice, log, application::kill));
        }
        for (int i = 0; i < role.sessions().size(); i++) {
            SimulatedClient client = clients.get(i % clients.size());
            client.add(play(role.profession(), role.sessions().get(i), client, application));
        }
        application.start();
        return application;
    }

    private SimulatedClient connection(Scenario.Role role) {
        int number = ++spawned;
        EngineConfig config = configOf(number, role.clientId(), role.reconnectTimeoutMs());
        return new SimulatedClient(world, network, ledger, node, config, "app " + number, replyAddresses);
    }

    private EngineConfig configOf(int number, String clientId, long reconnectTimeoutMs) {
        return new EngineConfig(
                new ClientInstanceId(world.seed(), number),
                node.addresses(),
                clientId,
                "",
                "",
                0,
                true,
                "simulated",
                3,
                reconnectTimeoutMs,
                10,
                1_000);
    }

    private SimulatedSession play(
            ApplicationKind profession, Scenario.SessionRole role, SimulatedClient client, Application application) {
        List<ConsumerPlan> consumers = role.consumers();
        if (profession == ApplicationKind.OPERATOR) {
            return new OperatorSession(client, role.plan());
        }
        if (profession == ApplicationKind.GLOBAL) {
            return new BranchSession(client, role.plan(), consumers, application.coordinator());
        }
        if (profession == ApplicationKind.AUDIENCE) {
            return new AudienceSession(
                    client, role.plan(), consumers.get(0), scenario.audience().orElseThrow());
        }
        if (profession == ApplicationKind.READER) {
            return new ReadingSession(client, role.plan(), consumers.get(0));
        }
        if (consumers.isEmpty()) {
            return new ProducingSession(client, role.plan());
        }
        if (consumers.get(0).mode() == OpenConsumer.Mode.BROWSE) {
            return new BrowsingSession(client, role.plan(), consumers.get(0));
        }
        List<ConsumerPlan> own = consumers.stream()
                .map(plan -> plan.of(client.config.instance()))
                .toList();
        return new ConsumingSession(client, role.plan(), own);
    }

    /** One of the applications dies, or closes its connection in the middle of its work. */
    public void strike() {
        if (places.isEmpty() || !world.has(Ingredient.APPLICATION_DEATHS)) {
            return;
        }
        Application application = chance.pick(places).application;
        if (application.isGone()) {
            return;
        }
        if (chance.oneIn(3)) {
            ledger.totals().count("connections closed in the middle");
            application.close();
        } else {
            ledger.totals().count("applications killed");
            application.kill();
        }
    }

    /** Thaws all applications, which then work on. */
    public void endFreezes() {
        places.forEach(place -> place.application.thaw());
    }

    /** Lets all applications finish, and starts consumers for the remaining messages. */
    public void calmDown() {
        calm = true;
        workloads.forEach(Workload::calmDown);
        scenario.sweepers().forEach(this::fill);
        places.forEach(place -> place.application.calmDown());
    }

    /** Lists the busy sessions and workloads, to diagnose a run that does not end. */
    public String whoIsBusy() {
        List<String> busy = new ArrayList<>();
        places.forEach(place -> busy.addAll(place.application.whoIsBusy()));
        workloads.stream().filter(each -> !each.isIdle()).forEach(each -> busy.add(each.toString()));
        return busy.toString();
    }

    /** Whether all applications and workloads are idle. */
    public boolean isIdle() {
        return workloads.stream().allMatch(Workload::isIdle)
                && places.stream().allMatch(place -> place.application.isIdle());
    }
}

package io.corduroy.simulation.replay;

import io.corduroy.client.engine.EngineConfig;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.ReplayPoint;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.script.AdminDesk;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.script.Workload;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/** Sends, consumes, rewinds or forks, consumes again and traces, in rounds, on a queue, topic or stream of its own. */
public final class Replayer implements Workload {
    private static final int MAX_ROUNDS = 8;

    private final World world;
    private final Ledger ledger;
    private final Chance chance;
    private final ReplayModel model;
    private final ScriptedConnection connection;
    private final ReplayClient client;
    private final DestinationName source;
    private final boolean stream;
    private final int priorities;
    private int queuePartitions = 1;
    private int rounds;
    private int forks;
    private boolean calm;
    private boolean finished;

    /**
     * An application that has not started.
     *
     * @param queueOnly whether wildcard subscribers, who know only the ledger's messages, would receive those of a
     *     topic
     * @param attached receives the partitions that its connection attaches to
     */
    public Replayer(
            World world,
            SimulatedNetwork network,
            AdminDesk desk,
            Ledger ledger,
            EngineConfig config,
            boolean queueOnly,
            IntConsumer attached) {
        this.world = world;
        this.ledger = ledger;
        chance = world.chance("replayer " + config.instance());
        model = new ReplayModel(world);
        connection = new ScriptedConnection(world, network, config, attached);
        client = new ReplayClient(connection, desk, chance, model);
        source = new DestinationName(
                !queueOnly && chance.oneIn(2) ? DestinationName.Kind.TOPIC : DestinationName.Kind.QUEUE, "replayed");
        stream = !source.kind().isQueue() && chance.oneIn(2);
        priorities = chance.between(1, 2);
    }

    /** Connects and starts the rounds. If no node can be reached, it gives up and runs {@code otherwise}. */
    public void start(Runnable otherwise) {
        connection.engine.open(
                world.nowMs(),
                client.then(
                        open -> {
                            connection.engine.start();
                            queuePartitions =
                                    source.kind().isQueue() ? chance.between(1, connection.engine.hashModulus()) : 1;
                            create();
                        },
                        failure -> {
                            finished = true;
                            otherwise.run();
                        }));
    }

    /** It finishes the present round and starts no other. */
    @Override
    public void calmDown() {
        calm = true;
    }

    @Override
    public boolean isIdle() {
        return finished;
    }

    @Override
    public String toString() {
        return "the replayer of " + source + " in round " + rounds + ", last trouble: " + client.trouble;
    }

    private void create() {
        Map<String, String> settings = new TreeMap<>(Map.of(
                "name",
                source.name(),
                "partitions",
                "" + queuePartitions,
                "retention-time",
                "10h",
                "retention-size",
                "none",
                "max-deliveries",
                "unlimited",
                "redelivery-delay",
                "0"));
        if (stream) {
            settings.put("stream", "true");
        }
        if (source.kind().isQueue()) {
            create(AdminVerb.QUEUE_CREATE, settings, this::round);
        } else {
            create(AdminVerb.TOPIC_CREATE, settings, () -> client.drain(source, true, this::round));
        }
    }

    private void create(AdminVerb verb, Map<String, String> settings, Runnable next) {
        client.administer(verb, settings, rows -> next.run(), failure -> {
            if (failure.code() == ErrorCode.DESTINATION_CONFLICT) {
                next.run();
            } else if (calm) {
                finished = true;
            } else {
                create(verb, settings, next);
            }
        });
    }

    private void round() {
        if (calm || ++rounds > MAX_ROUNDS) {
            finished = true;
            return;
        }
        Runnable consume = () -> {
            model.expect(model.unconsumed(), false);
            client.drain(source, true, () -> {
                model.onDrained();
                connection.after(chance.between(0L, 500_000L), this::replay);
            });
        };
        client.send(
                source,
                priorities,
                source.kind().isQueue() && chance.oneIn(4)
                        ? () -> fork(ReplayClient.naming(source), model.unconsumed(), consume)
                        : consume);
    }

    private void replay() {
        List<ReplayModel.Sent> expected = new ArrayList<>(model.consumed());
        if (expected.isEmpty()) {
            round();
            return;
        }
        ReplayModel.Sent first = chance.pick(expected);
        String point = "earliest";
        if (queuePartitions * priorities == 1 && chance.oneIn(2)) {
            point = first.id;
            expected.removeIf(each -> each.number < first.number);
        } else if (world.clockErrorMs() == 0 && chance.oneIn(2)) {
            point = ReplayPoint.textOf(first.timeMs);
            expected.removeIf(each -> each.timeMs < first.timeMs);
        }
        Map<String, String> arguments = ReplayClient.naming(source);
        if (chance.oneIn(3)) {
            arguments.put("selector", "third <> 1");
            expected.removeIf(each -> each.number % 3 == 1);
        }
        if (source.kind().isQueue() && chance.oneIn(3)) {
            arguments.put("from", point);
            fork(arguments, expected, () -> trace(first));
        } else {
            arguments.put("to", point);
            expected.forEach(each -> ledger.rewound().add(each.number));
            rewind(arguments, expected, false, () -> trace(first));
        }
    }

    private boolean mayHaveDiscarded() {
        return ledger.totals().of("full disks") > 0;
    }

    /** A share that has started a rewind completes it, so a repetition finds all of its messages or none. */
    private void rewind(
            Map<String, String> arguments, List<ReplayModel.Sent> expected, boolean repeated, Runnable next) {
        client.administer(
                source.kind().isQueue() ? AdminVerb.QUEUE_REWIND : AdminVerb.SUBSCRIPTION_REWIND,
                arguments,
                rows -> {
                    long affected = affectedOf(rows);
                    boolean doneBefore = repeated && (queuePartitions > 1 || affected == 0);
                    ledger.totals()
                            .count(
                                    doneBefore && affected < expected.size()
                                            ? "rewinds completed without their caller"
                                            : stream ? "rewinds of streams" : "rewinds");
                    model.expect(expected, true);
                    verify(source, true, doneBefore ? -1 : affected, next);
                },
                failure -> {
                    if (mayHaveDiscarded() && failure.text().contains("retained range")) {
                        List<ReplayModel.Sent> all = model.consumed();
                        all.forEach(each -> ledger.rewound().add(each.number));
                        arguments.put("to", "earliest");
                        arguments.remove("selector");
                        rewind(arguments, all, true, next);
                    } else {
                        rewind(arguments, expected, true, next);
                    }
                });
    }

    private void fork(Map<String, String> arguments, List<ReplayModel.Sent> expected, Runnable next) {
        forks++;
        DestinationName target = new DestinationName(DestinationName.Kind.QUEUE, "fork " + forks);
        arguments.put("new", target.name());
        client.administer(
                AdminVerb.QUEUE_FORK,
                arguments,
                rows -> {
                    ledger.totals().count("forks");
                    model.expect(expected, false);
                    verify(target, arguments.containsKey("from"), affectedOf(rows), next);
                },
                failure -> {
                    ledger.totals().count("forks failed with " + failure.code());
                    boolean excused = mayHaveDiscarded() && failure.text().contains("retained range");
                    if (failure.code() == ErrorCode.INVALID_ARGUMENT && !excused) {
                        world.violated("replay: a valid fork was refused: " + failure);
                    }
                    client.administer(
                            AdminVerb.QUEUE_DELETE,
                            Map.of("name", target.name(), "force", "true"),
                            rows -> next.run(),
                            again -> next.run());
                });
    }

    private static long affectedOf(List<Map<String, String>> rows) {
        return Long.parseLong(rows.get(0).getOrDefault("affected", ""));
    }

    /** @param affected how many messages the broker has announced, negative if that is only a part of them */
    private void verify(DestinationName name, boolean ofRetained, long affected, Runnable next) {
        client.drain(name, name.equals(source), () -> {
            if (ofRetained && mayHaveDiscarded()) {
                model.allowDiscardedPrefix();
            }
            int count = model.onDrained();
            ledger.rewound().clear();
            ledger.totals().add("replayed messages", count);
            if (affected >= 0 && affected != count) {
                world.violated("replay: " + affected + " messages were announced for " + name + ", " + count + " came");
            }
            next.run();
        });
    }

    private void trace(ReplayModel.Sent message) {
        client.administer(
                AdminVerb.MESSAGE_TRACE,
                Map.of("id", message.id),
                rows -> {
                    List<String> events = rows.stream()
                            .map(row -> row.getOrDefault("event", ""))
                            .toList();
                    boolean explained = events.contains("acknowledged") || events.contains("unknown");
                    if (!explained || !(mayHaveDiscarded() || events.containsAll(List.of("sent", "retained")))) {
                        world.violated("replay: the trace of the consumed message " + message.id + " is " + rows);
                    }
                    ledger.totals().count("traces");
                    round();
                },
                failure -> round());
    }
}

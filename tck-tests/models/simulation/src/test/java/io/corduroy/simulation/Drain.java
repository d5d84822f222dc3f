package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.kafka.StoredGroup;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.EngineConfig;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.ProducerIdentity;
import io.corduroy.client.engine.Route;
import io.corduroy.client.engine.SendCompletion;
import io.corduroy.client.engine.SendRequest;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.group.GroupReader;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupWriter;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.stream.StreamStart;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.MessageIdentity;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.mirror.Environment;
import io.corduroy.simulation.mirror.StandaloneSite;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.world.World;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/** Starts a server on a directory, and notes all that a client can get from it. */
final class Drain {
    private static final int SESSION = ScriptedConnection.SESSION;
    private static final long SECOND_US = 1_000_000;

    /** By subject, in the order that must hold. */
    final Map<String, List<String>> seen = new TreeMap<>();

    final Totals totals = new Totals();

    private final World world;
    private final SimulatedNetwork network;
    private final Set<MessageIdentity> oldIds = new HashSet<>();
    private final Map<MessageIdentity, DestinationName> newIds = new HashMap<>();
    private int connections;

    Drain(StoppedSite site, SimulatedDisk disk, int partitions, long laterMs) {
        world = new World(site.seed, false);
        world.run(world.untilUs(site.nowMs + laterMs));
        network = new SimulatedNetwork(world, 20, false);
        var unused = new StandaloneSite(
                new Environment(world, network, new Totals(), site.settings, 0),
                "site",
                disk,
                PartitionCounts.of(partitions));
    }

    void pause(int seconds) {
        world.run(world.nowUs() + seconds * SECOND_US);
        assertThat(world.violations()).isEmpty();
    }

    /** Reads everything that the unsplit state has, then sends one message to each destination and receives those. */
    Drain of(PartitionState before) {
        // A coordinator that starts before the home of a deleted stream asks it again after 30 seconds.
        pause(before.groups().all().isEmpty() ? 12 : 32);
        List<Destination> lasting = before.destinations()
                .select(each -> each.name().queuePartition() == 0
                        && each.owner() == 0
                        && !each.name().isOutbox());
        ScriptedConnection admin = connect("");
        readOffsets(admin, before);
        for (Destination each : lasting) {
            if (each.settings().stream()) {
                receive(
                        before,
                        each.name(),
                        new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, "", "", false),
                        "",
                        Map.of(StreamStart.OPTION, "earliest"));
            }
        }
        receiveAll(before, lasting);
        lasting.stream()
                .map(Destination::name)
                .filter(name -> !TopicPattern.isWildcardTopic(name))
                .forEach(name -> send(admin, name));
        pause(2);
        receiveAll(before, lasting);
        return this;
    }

    private void readOffsets(ScriptedConnection admin, PartitionState before) {
        for (StoredGroup group : before.groups().all()) {
            String name = group.generation().name();
            this.<ByteBuffer>call(
                            admin,
                            done -> admin.engine.groupCall(
                                    admin.engine.partitionOf(GroupRequest.placementName(name)),
                                    GroupWriter.encode(GroupRequest.of(GroupRequest.Operation.FETCH_OFFSETS, name)),
                                    copying(done)))
                    .ifPresent(bytes -> new GroupReader(bytes)
                            .response()
                            .groups()
                            .forEach(view -> view.offsets().forEach(offset -> note("offsets", name, offset))));
        }
    }

    private void receiveAll(PartitionState before, List<Destination> lasting) {
        for (Destination destination : lasting) {
            for (Subscription each : destination.subscriptions()) {
                if (each.boundQueue() == null) {
                    receive(before, destination.name(), each.spec(), each.selectorText(), Map.of());
                }
            }
        }
    }

    private void receive(
            PartitionState before,
            DestinationName name,
            SubscriptionSpec spec,
            String selector,
            Map<String, String> options) {
        ScriptedConnection client = connect(spec.clientId());
        client.consumerId = 1;
        boolean open = this.<Nothing>call(
                        client,
                        done -> client.engine.openConsumer(
                                new ConsumerSpec(
                                        1,
                                        SESSION,
                                        name,
                                        spec,
                                        selector,
                                        ClientFrame.OpenConsumer.Mode.SHARED,
                                        256,
                                        1 << 20,
                                        options),
                                done))
                .isPresent();
        while (open) {
            this.<Nothing>call(client, done -> client.engine.drain(1, done));
            world.run(world.nowUs() + SECOND_US / 10);
            List<Delivery> batch = List.copyOf(client.unseen);
            client.unseen.clear();
            batch.forEach(each -> onDelivery(client, before, name, spec, each));
            client.after(0, () -> client.engine.taken(1, batch.size()));
            open = !batch.isEmpty();
            if (open && options.isEmpty()) {
                this.<Nothing>call(
                        client,
                        done -> client.engine.acknowledge(
                                1, false, batch.stream().map(Delivery::range).toList(), done));
            }
        }
        client.after(0, client.engine::close);
        world.run(world.nowUs() + SECOND_US / 20);
    }

    private void onDelivery(
            ScriptedConnection client,
            PartitionState before,
            DestinationName name,
            SubscriptionSpec spec,
            Delivery got) {
        MessageIdentity id = got.origin()
                .identity()
                .orElse(new MessageIdentity(got.logId(), got.producer(), got.producerSequence()));
        String subject = name + " " + spec;
        if (newIds.containsKey(id)) {
            note("new messages", subject, newIds.get(id) + (got.fromStream() ? " at " + got.sequence() : ""))
                    .sort(null);
            return;
        }
        oldIds.add(id);
        CRC32C body = new CRC32C();
        body.update(got.message().duplicate());
        IntStream.range(0, got.chunks())
                .forEach(chunk -> body.update(this.<ByteBuffer>call(
                                client,
                                done -> client.engine.fetchChunk(1, got.lane(), got.sequence(), chunk, copying(done)))
                        .orElseThrow()));
        String text =
                id + " count " + got.deliveryCount() + " from " + got.origin().destination() + " "
                        + got.origin().reason() + " sent " + got.timestampMs() + " body " + body.getValue();
        boolean pattern = TopicPattern.isWildcardTopic(name);
        int queuePartition = pattern ? 0 : got.streamPartition();
        long storedEnd = Optional.ofNullable(before.destination(name.withQueuePartition(queuePartition)))
                .map(each -> each.laneIfPresent(got.lane()))
                .map(Lane::nextSequence)
                .orElse(0L);
        totals.add("large messages", Math.min(1, got.chunks()));
        totals.add("redelivered messages", got.deliveryCount() > 1 ? 1 : 0);
        if (got.offset() < storedEnd) {
            String kind = pattern
                    ? "messages of patterns"
                    : got.fromStream() ? "stream records" : got.origin().isElsewhere() ? "moved messages" : "messages";
            note(kind, subject + queuePartition + "/" + got.lane(), got.offset() + " " + text);
        } else if (name.kind().isQueue() && got.origin().isElsewhere()) {
            note("messages moved afterwards", subject, text).sort(null); // their sources race
        } else {
            note("delayed messages", subject + queuePartition + "/" + got.lane(), text);
        }
    }

    private void send(ScriptedConnection client, DestinationName name) {
        int session = ++connections;
        client.engine.openSession(session);
        ByteBuffer message =
                MessageEncoder.encode(new MessageFields().groupId("key").property("number", 0));
        this.<Route>call(client, done -> client.engine.route(session, name, false, done))
                .map(route -> route.targetFor(name, "key"))
                .flatMap(to -> this.<ProducerIdentity>call(
                        client,
                        done -> client.engine.send(
                                new SendRequest(
                                        session,
                                        to.destination(),
                                        to.partition(),
                                        1,
                                        false,
                                        true,
                                        4,
                                        world.nowMs(),
                                        0,
                                        0,
                                        "key",
                                        0,
                                        Origin.HERE,
                                        message),
                                new SendCompletion() {
                                    @Override
                                    public void onConfirmed(ProducerIdentity identity) {
                                        done.onDone(identity);
                                    }

                                    @Override
                                    public void onFailed(Failure failure) {
                                        done.onFailed(failure);
                                    }
                                })))
                .map(producer -> new MessageIdentity(producer.logId(), producer.number(), 1))
                .ifPresent(id -> assertThat(newIds.put(id, name) == null && !oldIds.contains(id))
                        .as("%s is new", id)
                        .isTrue());
    }

    /** The bytes of a frame are valid only during the call. */
    private static Completion<ByteBuffer> copying(Completion<ByteBuffer> next) {
        return Completion.of(
                bytes -> next.onDone(
                        ByteBuffer.allocate(bytes.remaining()).put(bytes).flip()),
                next::onFailed);
    }

    private List<String> note(String kind, String subject, Object what) {
        totals.count(kind);
        List<String> all = seen.computeIfAbsent(kind + " of " + subject, any -> new ArrayList<>());
        all.add(what.toString());
        return all;
    }

    private ScriptedConnection connect(String clientId) {
        EngineConfig config = new EngineConfig(
                new ClientInstanceId(1L << 40, ++connections),
                List.of("site"),
                clientId,
                "",
                "",
                0,
                true,
                "simulated",
                3,
                -1,
                10,
                1_000);
        ScriptedConnection client = new ScriptedConnection(world, network, config, partition -> {});
        client.engine.openSession(SESSION);
        assertThat(this.<Nothing>call(client, done -> client.engine.open(world.nowMs(), done)))
                .isPresent();
        client.engine.start();
        return client;
    }

    /** Runs the world until a call has ended. A refusal is noted, so that both sites must refuse alike. */
    private <T> Optional<T> call(ScriptedConnection client, Consumer<Completion<T>> start) {
        List<Optional<T>> result = new ArrayList<>();
        client.after(
                0,
                () -> start.accept(Completion.of(value -> result.add(Optional.of(value)), failure -> {
                    seen.put("refusal " + failure.code() + " of connection " + connections, List.of());
                    totals.count("refusals " + failure.code());
                    result.add(Optional.empty());
                })));
        for (int ms = 0; result.isEmpty() && ms < 60_000; ms++) {
            world.run(world.nowUs() + 1_000);
        }
        assertThat(world.violations()).isEmpty();
        assertThat(result).as("the outcome of a call").isNotEmpty();
        return result.get(0);
    }
}

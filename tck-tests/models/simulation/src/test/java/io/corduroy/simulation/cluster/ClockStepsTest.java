package io.corduroy.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.EngineTuning;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.ProducerIdentity;
import io.corduroy.client.engine.SendCompletion;
import io.corduroy.client.engine.SendRequest;
import io.corduroy.log.LogConfig;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.group.ConsumerHeartbeat;
import io.corduroy.protocol.group.ConsumerMember;
import io.corduroy.protocol.group.ConsumerProtocol;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupReader;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupWriter;
import io.corduroy.protocol.group.MemberSubscription;
import io.corduroy.protocol.group.NamedBytes;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.server.health.ProblemKind;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.script.Destinations;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sets the wall clocks of three nodes an hour forward and back. {@code -Dclock.seeds} sets the number of runs. */
@Tag("slow")
class ClockStepsTest {
    private static final long HOUR_MS = 3_600_000;
    private static final long SECOND_US = 1_000_000;
    private static final DestinationName QUOTES = new DestinationName(DestinationName.Kind.QUEUE, "quotes");
    private static final DestinationName EXPIRED = new DestinationName(DestinationName.Kind.QUEUE, "expired");

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("clock.seeds", 5));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void sweepsGoOnAndNoMemberOrClientIsEvicted(long seed) {
        Site site = new Site(seed);
        long stepMs = site.chance.oneIn(2) ? HOUR_MS : -HOUR_MS;
        Machine wrong = site.chance.oneIn(4) ? site.chance.pick(site.cluster.machines()) : site.leader();
        long epoch = site.cluster.life(1);

        site.step(List.of(wrong), stepMs);
        site.assertSkewOf(List.of(wrong.number));
        site.step(List.of(wrong), -stepMs);
        site.assertSkewOf(List.of());
        site.step(site.cluster.machines(), -stepMs);
        site.assertSkewOf(List.of());

        assertThat(site.cluster.life(1)).as("the leader's epoch").isEqualTo(epoch);
    }

    /** A cluster with a client, and a member of each of Kafka's group protocols. */
    private static final class Site {
        private static final GroupMember MEMBER = new GroupMember(
                "",
                "",
                "c",
                "",
                "",
                6_000,
                6_000,
                List.of(new NamedBytes("range", ConsumerProtocol.encodeSubscription(List.of()))),
                GroupMember.NO_BYTES);
        private static final GroupMember CONSUMER =
                new GroupMember("m", "", "c", "", "", 6_000, 6_000, List.of(), GroupMember.NO_BYTES);

        final Chance chance;
        final SimulatedCluster cluster;
        private final World world;
        private final SimulatedNetwork network;
        private final ScriptedConnection client;
        private final List<GroupRequest> heartbeats = new ArrayList<>();
        private int attachments;
        private int sent;

        Site(long seed) {
            world = new World(seed, false);
            chance = world.chance("clock steps");
            network = new SimulatedNetwork(world, 20, false);
            Totals totals = new Totals();
            BrokerConfig broker =
                    BrokerConfig.builder().maxMessageBytes(4 << 10).build();
            NodeSettings settings =
                    new NodeSettings(1, broker, small(LogConfig.durable()), small(LogConfig.transientLog()), 5, 50);
            cluster = new SimulatedCluster(
                    world, network, settings, new Ledger(world, totals), 3, 50, ClusterMutant.NONE);
            world.letClocksDiffer(0);
            cluster.calmDown();
            cluster.start();
            while (world.clusterLevel() < ClusterLevel.NEWEST || !cluster.isInAgreement()) {
                assertThat(world.nowUs()).as("the time to form the cluster").isLessThan(60 * SECOND_US);
                pass(SECOND_US / 2);
            }
            pass(SECOND_US);
            world.letClocksDiffer(2 * HOUR_MS);
            pollHealth();
            Stage stage =
                    new Stage(world, totals, network, cluster.addresses(), cluster::clockOf, (instance, partition) -> {
                        attachments++;
                        cluster.onAttached(instance, partition);
                    });
            client = await(next -> stage.connect("", next));
            openQueues();
            joinGroups();
        }

        private static LogConfig small(LogConfig log) {
            return log.withMaxBatchBytes(16 << 10, 32 << 10).withSegmentBytes(128 << 10, 128 << 10);
        }

        private void openQueues() {
            this.<Boolean>call(next -> Destinations.create(client, List.of(EXPIRED), () -> next.onDone(true)));
            this.<Boolean>call(next -> Destinations.create(
                    client, List.of(QUOTES), Map.of("expiry-queue", EXPIRED.name()), () -> next.onDone(true)));
            client.engine.tune(EngineTuning.DEFAULTS); // the consumer takes nothing, so its first window must hold all
            client.consumerId = 1;
            ConsumerSpec spec = new ConsumerSpec(
                    1,
                    ScriptedConnection.SESSION,
                    EXPIRED,
                    SubscriptionSpec.OF_QUEUE,
                    "",
                    ClientFrame.OpenConsumer.Mode.SHARED,
                    100,
                    1 << 20);
            this.<Boolean>call(
                    next -> client.engine.openConsumer(spec, Completion.of(done -> next.onDone(true), next::onFailed)));
        }

        private void joinGroups() {
            GroupResponse joined =
                    ask(GroupRequest.of(GroupRequest.Operation.JOIN, "classic", GroupRequest.NO_GENERATION, MEMBER)
                            .withProtocolType(ConsumerProtocol.TYPE));
            GroupMember named = GroupMember.named(joined.memberId(), "");
            int generation = joined.group().generation();
            ask(GroupRequest.of(GroupRequest.Operation.SYNC, "classic", generation, named));
            heartbeats.add(GroupRequest.of(GroupRequest.Operation.HEARTBEAT, "classic", generation, named));

            ConsumerHeartbeat beat = ConsumerHeartbeat.UNCHANGED
                    .withSubscription(new MemberSubscription(List.of(), "none.*", List.of(), ""))
                    .withOwned(List.of())
                    .withTopics(List.of());
            joined = ask(beat.request("consumer", ConsumerHeartbeat.JOIN, CONSUMER));
            int epoch = ConsumerMember.of(joined.group().members().get(0))
                    .assignment()
                    .epoch();
            heartbeats.add(beat.request("consumer", epoch, CONSUMER));
        }

        Machine leader() {
            return cluster.machines()
                    .get(Objects.requireNonNull(cluster.metadata().partitions().get(1))
                                    .leader()
                            - 1);
        }

        /** The client is away during the step, for much less than its grace period. */
        void step(List<Machine> machines, long byMs) {
            int before = attachments;
            cluster.addresses().forEach(address -> network.setReachable(address, false));
            network.resetLinks();
            pass(chance.between(1_000L, SECOND_US / 2));
            machines.forEach(machine -> machine.stepClock(byMs));
            pass(chance.between(1_000L, SECOND_US));
            cluster.addresses().forEach(address -> network.setReachable(address, true));
            sendExpiring();
            assertThat(attachments).as("the client has reconnected").isGreaterThan(before);
            assertThat(client.hasExpired()).as("the client was evicted").isFalse();
            heartbeats.forEach(this::ask);

            pass(5 * SECOND_US / 2);
            heartbeats.forEach(this::ask);
            assertThat(client.unseen)
                    .as("what the sweep has moved to the expiry queue")
                    .hasSize(sent);
        }

        private void sendExpiring() {
            SendRequest request = new SendRequest(
                    ScriptedConnection.SESSION,
                    QUOTES,
                    1,
                    ++sent,
                    false,
                    true,
                    4,
                    leader().nowMs(),
                    500,
                    0,
                    "",
                    0,
                    Origin.HERE,
                    MessageEncoder.encode(new MessageFields().property("number", (long) sent)));
            this.<ProducerIdentity>call(next -> client.engine.send(request, new SendCompletion() {
                @Override
                public void onConfirmed(ProducerIdentity identity) {
                    next.onDone(identity);
                }

                @Override
                public void onFailed(Failure failure) {
                    next.onFailed(failure);
                }
            }));
        }

        void assertSkewOf(List<Integer> nodes) {
            for (Machine machine : cluster.machines()) {
                assertThat(Objects.requireNonNull(machine.process()).pollHealth())
                        .as("the problems that node " + machine.number + " lists")
                        .allMatch(problem -> problem.kind() == ProblemKind.CLOCK_SKEW)
                        .map(problem -> problem.node())
                        .isEqualTo(nodes);
            }
        }

        private void pollHealth() {
            cluster.machines()
                    .forEach(
                            machine -> Objects.requireNonNull(machine.process()).pollHealth());
            world.after(SECOND_US / 2, this::pollHealth);
        }

        private GroupResponse ask(GroupRequest request) {
            ByteBuffer copy = call(next -> client.engine.groupCall(
                    1,
                    GroupWriter.encode(request),
                    Completion.of(
                            bytes -> next.onDone(ByteBuffer.allocate(bytes.remaining())
                                    .put(bytes)
                                    .flip()),
                            next::onFailed)));
            GroupResponse response = new GroupReader(copy).response();
            assertThat(response.error())
                    .as(request.operation() + " in group " + request.group())
                    .isEqualTo(GroupError.NONE);
            return response;
        }

        private <T> T call(Consumer<Completion<T>> request) {
            return await(next -> client.after(
                    0, () -> request.accept(Completion.of(next, failure -> world.violated(failure.toString())))));
        }

        private <T> T await(Consumer<Consumer<T>> action) {
            List<T> results = new ArrayList<>();
            action.accept(results::add);
            for (int i = 0; i < 1_000 && results.isEmpty(); i++) {
                pass(SECOND_US / 50);
            }
            assertThat(results).as("the response").isNotEmpty();
            return results.get(0);
        }

        private void pass(long us) {
            world.run(world.nowUs() + us);
            assertThat(world.violations()).isEmpty();
        }
    }
}

package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.node.Mutant;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.node.SimulatedNode;
import io.corduroy.simulation.script.Destinations;
import io.corduroy.simulation.script.MessageModel;
import io.corduroy.simulation.script.Publisher;
import io.corduroy.simulation.script.Receiver;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/**
 * A node's disk is put back to a copy, which was made in the same or an earlier epoch, while a worker holds messages. Whatever is sent
 * afterwards must arrive. The worker resumes if the copy has all that it has seen, and fails otherwise.
 */
@DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
@DisabledIfSystemProperty(named = "seeds", matches = SimulationTest.ANY_NUMBER)
@Tag("slow")
class CopiedDirectoryTest {
    private static final DestinationName QUEUE = new DestinationName(DestinationName.Kind.QUEUE, "copied");
    private static final long SECOND_US = 1_000_000;

    @Test
    void noOldAcknowledgmentConsumesANewMessage() {
        Seeds runs = run(Mutant.NONE);

        assertThat(runs.failures()).isEmpty();
        assertThat(runs.totals().of("workers refused")).isPositive();
        assertThat(runs.totals().of("workers resumed")).isPositive();
    }

    @Test
    void noticesANodeThatIgnoresWhatAClientHasSeen() {
        Mutant ignores = new Mutant() {
            @Override
            public void onCommand(
                    ClientFrame.Command command,
                    Consumer<ClientFrame.Command> partition,
                    Consumer<ServerFrame> client) {
                partition.accept(
                        command instanceof ClientFrame.Attach attach
                                ? new ClientFrame.Attach(
                                        attach.partition(), attach.requestId(), attach.client(), attach.early())
                                : command);
            }
        };

        assertThat(run(ignores).failures().toString()).contains("lost after the copy");
    }

    private static Seeds run(Mutant mutant) {
        return Seeds.run(
                LongStream.rangeClosed(1, 40L * SimulationTest.SCALE),
                seed -> new Copy(seed, mutant),
                seed -> "seed " + seed);
    }

    private static final class Copy implements Run {
        private final World world;
        private final Totals totals = new Totals();
        private final Chance chance;
        private final SimulatedNode node;
        private final Stage stage;

        /** Only gives out the numbers, because the copy undoes acknowledgments. */
        private final MessageModel numbers = new MessageModel(rule -> {}, 1L << 40);

        private final Set<Long> seen = new TreeSet<>();
        private final List<ScriptedConnection> worker = new ArrayList<>();
        private boolean refused;

        Copy(long seed, Mutant mutant) {
            world = new World(seed, false);
            world.upgradeEarly();
            chance = world.chance("copy");
            SimulatedNetwork network = SimulatedNetwork.steady(world, 200);
            NodeSettings settings = RandomSettings.of(
                            chance, chance, new QueuePartitionCounts(chance, 1), chance, 1, 8 << 10)
                    .with(world.thresholds());
            node = new SimulatedNode(world, network, settings, new Ledger(world, totals), mutant);
            stage = new Stage(world, totals, network, node.addresses(), any -> world.nowMs(), node::onAttached);
        }

        @Override
        public Run run() {
            node.calmDown();
            world.after(0, node::start);
            pass(6);
            stage.connect(
                    "",
                    connection -> Destinations.create(
                            connection, List.of(QUEUE), Map.of("partitions", "1"), () -> worker.add(connection)));
            pass(1);
            ScriptedConnection holder = worker.get(0);
            holder.whenFailed(failure -> refused = true);
            holder.after(0, () -> receive(holder, 1_000 * SECOND_US));
            send(chance.between(0, 3));
            restart(chance.between(0, 1));
            SimulatedDisk copy = node.copyOfDisk();
            restart(chance.between(0, 2));
            int undone = send(chance.between(0, 3)).size();

            holder.setCutOff(true);
            node.putBack(copy);
            pass(3);
            restart(chance.between(0, 2));
            List<Long> later = send(4);
            holder.setCutOff(false);
            pass(2_000);
            stage.connect("", connection -> receive(connection, 0));
            pass(30);

            totals.count(refused ? "workers refused" : "workers resumed");
            if (!seen.containsAll(later)) {
                world.violated("lost after the copy: of " + later + " only " + seen + " were seen");
            } else if (undone > 0 && !refused) {
                world.violated("a worker has resumed with messages that the copy lacks");
            }
            return this;
        }

        private void receive(ScriptedConnection connection, long holdUs) {
            new Receiver(connection, QUEUE, numbers, holdUs, sight -> seen.add(sight.number())).start();
        }

        /** Returns the numbers of the confirmed messages. */
        private List<Long> send(int count) {
            List<Long> confirmed = new ArrayList<>();
            stage.connect("", connection -> {
                Publisher publisher = new Publisher(connection);
                publisher.resolve(List.of(QUEUE), () -> {
                    for (int i = 0; i < count; i++) {
                        MessageModel.Message message =
                                numbers.sending(connection.name, QUEUE, true, new MessageModel.Unit());
                        publisher.send(message, false, failure -> confirmed.add(message.number));
                    }
                    connection.after(SECOND_US / 2, connection.engine::close);
                });
            });
            pass(1);
            assertThat(confirmed).hasSize(count);
            return confirmed;
        }

        private void restart(int times) {
            for (int i = 0; i < times; i++) {
                node.crash(chance.oneIn(2));
                pass(4);
            }
        }

        private void pass(long seconds) {
            world.run(world.nowUs() + seconds * SECOND_US);
        }

        @Override
        public World world() {
            return world;
        }

        @Override
        public Totals totals() {
            return totals;
        }
    }
}

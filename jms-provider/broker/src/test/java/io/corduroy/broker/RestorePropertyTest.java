package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Seeded histories with backups, restarts and restores of any earlier backup, on a clock that may jump back. Clients
 * resume whenever the partition lets them. The queue must end with exactly the messages of the last history that were
 * not acknowledged, and an ID must name one message in all histories.
 */
@Tag("slow")
class RestorePropertyTest {
    private static final int STEPS = 120;

    private final List<Application> applications = new ArrayList<>();
    private final List<Backup> backups = new ArrayList<>();
    private final Map<String, String> textsById = new HashMap<>();
    private final Set<String> expected = new TreeSet<>();
    private TestPartition partition = new TestPartition();
    private int queue;
    private int history;
    private int sent;

    private record Backup(SimulatedDisk disk, Set<String> expected) {}

    private final class Application {
        final TestClient client = TestClient.attached(partition);
        final List<ServerFrame.Deliver> held = new ArrayList<>();
        final int bornIn = history;
        long producer = client.producer(1);
        long transaction = -1;
        boolean connected = true;

        Application() {
            client.consume(1, queue, 0);
        }

        void send() {
            String text = "m" + sent++;
            ClientFrame.Send send = client.message(producer, queue, text);
            client.ask(send, ServerFrame.SendConfirmed.class);
            assertThat(textsById.put(producer + "-" + send.sequence(), text))
                    .as("earlier message with the ID of %s", text)
                    .isNull();
            expected.add(text);
        }

        void acknowledge(boolean inTransaction) {
            if (held.isEmpty()) {
                return;
            }
            if (inTransaction) {
                transaction += 2;
                client.done(client.acknowledgment(1, transaction, held));
                client.done(client.commit(transaction, 0, held.size()));
            } else {
                client.acknowledge(1, held);
            }
            held.forEach(each -> expected.remove(TestClient.textOf(each)));
            held.clear();
        }

        void resume() {
            partition.connect(client);
            client.tell(new ClientFrame.Attach(1, client.nextRequest(), client.attachedAs(), false));
            partition.settle();
            boolean refused = !client.all(ServerFrame.Refused.class).isEmpty();
            if (refused) {
                assertThat(bornIn).as("history of a refused client").isLessThan(history);
                applications.remove(this);
                return;
            }
            client.attachedAs(client.take(ServerFrame.Attached.class).client());
            producer = client.producer(1);
            client.done(client.consumer(1, 1, queue, SubscriptionSpec.OF_QUEUE, "", 0, TestClient.rangesOf(held)));
            client.resumed();
            connected = true;
        }
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("restore.seeds", 60));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noMessageOfTheLastHistoryIsLostAndNoIdRepeats(long seed) {
        Random random = new Random(seed);
        partition = TestPartition.atLevel(1 + (int) (seed % 3));
        TestClient creator = TestClient.attached(partition);
        queue = creator.open(TestClient.ORDERS);
        partition.disconnect(creator, true);

        for (int step = 0; step < STEPS; step++) {
            step(random);
            applications.forEach(each -> each.held.addAll(each.client.takeDeliveries()));
        }

        partition.assertRebuilt();
        partition.crash();
        partition.advance(partition.config.graceMs() + 1);
        TestClient reader = TestClient.attached(partition);
        reader.consume(1, queue, STEPS);
        assertThat(reader.deliveries())
                .allSatisfy(each -> assertThat(textsById)
                        .containsEntry(each.producer() + "-" + each.producerSequence(), TestClient.textOf(each)));
        assertThat(reader.takeTexts()).containsExactlyInAnyOrderElementsOf(expected);
    }

    private void step(Random random) {
        int choice = random.nextInt(100);
        if (choice < 10 || applications.isEmpty()) {
            applications.add(new Application());
        } else if (choice < 16) {
            backups.add(new Backup(partition.disk.copy(1), Set.copyOf(expected)));
        } else if (choice < 21 && !backups.isEmpty()) {
            restore(backups.get(random.nextInt(backups.size())), random.nextLong(-40_000, 80_000));
        } else if (choice < 24) {
            partition.crash();
            applications.forEach(each -> each.connected = false);
        } else if (choice < 28) {
            partition.engine.checkpoint();
            partition.settle();
        } else {
            act(applications.get(random.nextInt(applications.size())), random);
        }
    }

    private void restore(Backup backup, long clockChangeMs) {
        partition.nowMs += clockChangeMs;
        partition.restore(backup.disk);
        history++;
        expected.clear();
        expected.addAll(backup.expected);
        applications.forEach(each -> each.connected = false);
    }

    private static void act(Application application, Random random) {
        int choice = random.nextInt(10);
        if (!application.connected) {
            application.resume();
        } else if (choice < 5) {
            application.send();
        } else if (choice < 8) {
            application.client.credit(1, 1 + random.nextInt(3));
        } else {
            application.acknowledge(random.nextBoolean());
        }
    }
}

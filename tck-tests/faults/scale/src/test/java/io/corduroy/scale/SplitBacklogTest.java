package io.corduroy.scale;

import static io.corduroy.scale.Stage.mib;
import static io.corduroy.scale.Stage.say;
import static io.corduroy.scale.Stage.size;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.CommandProcess;
import io.corduroy.harness.Delay;
import jakarta.jms.Connection;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A backlog of interleaved queues is split on a small heap. Times are printed, and never judged. */
@Tag("full")
class SplitBacklogTest {
    private static final int MIB = size("split.mib", 300);
    private static final int PARTITIONS = size("split.partitions", 2);
    private static final int BODY_BYTES = size("split.body", 4_096);
    private static final int QUEUES = 12;
    private static final List<String> JVM = List.of("-Xmx256m");

    /** For each partition: spares, reserves, and dead segments that await a checkpoint. */
    private static final int SLACK_MIB = 112;

    @Test
    @Timeout(value = 90, unit = TimeUnit.MINUTES)
    void everyMessageArrivesAndTheSpaceOfTheSurplusCopiesReturns() throws Exception {
        String[] settings = {"log.segment-size=8MiB", "log.checkpoint-bytes=8MiB"};
        try (Stage stage = new Stage("split", JVM, settings)) {
            int each = (int) (((long) MIB << 20) / BODY_BYTES / QUEUES);
            stage.server.start();
            fill(stage, each);
            stage.server.terminate(60_000);
            Path old = Files.move(stage.data, stage.directory.resolve("old"));
            long oldMib = mib(DiskUse.bytes(old));

            long startNs = System.nanoTime();
            split(stage, old);
            say("split %d MiB into %d MiB in %.1f s", oldMib, mib(DiskUse.bytes(stage.data)), secondsSince(startNs));
            DiskUse.delete(old);

            startNs = System.nanoTime();
            say("started in %d ms", stage.server.start());
            while (mib(DiskUse.bytes(stage.data)) > MIB + MIB / 20 + PARTITIONS * SLACK_MIB) {
                long before = DiskUse.bytes(stage.data);
                Await.until("space returns", 300_000, () -> {
                    Delay.forNs(1_000_000_000);
                    return DiskUse.bytes(stage.data) < before;
                });
            }
            say("%d MiB after %.0f s without consumers", mib(DiskUse.bytes(stage.data)), secondsSince(startNs));
            drain(stage, each);
            stage.passed();
        }
    }

    private static double secondsSince(long startNs) {
        return (System.nanoTime() - startNs) / 1e9;
    }

    private static void split(Stage stage, Path old) throws Exception {
        Path config = Files.writeString(stage.directory.resolve("small.yaml"), "log:\n  segment-size: 8MiB\n");
        CommandProcess.runWith(
                        JVM,
                        "",
                        "server",
                        "split",
                        "--config=" + config,
                        "--data=" + old,
                        "--to=" + stage.data,
                        "--partitions=" + PARTITIONS)
                .succeeded();
    }

    private static void fill(Stage stage, int each) throws Exception {
        try (Connection connection = stage.factory().createConnection()) {
            Session session = connection.createSession();
            NumberedMessages messages = new NumberedMessages(session, session.createProducer(null), BODY_BYTES);
            for (int n = 0; n < each * QUEUES; n++) {
                messages.send(session.createQueue("split." + n % QUEUES), n);
            }
            messages.awaitAll();
        }
    }

    private static void drain(Stage stage, int each) throws Exception {
        try (Connection connection = stage.factory().createConnection()) {
            Session session = connection.createSession(Session.DUPS_OK_ACKNOWLEDGE);
            connection.start();
            for (int queue = 0; queue < QUEUES; queue++) {
                MessageConsumer consumer = session.createConsumer(session.createQueue("split." + queue));
                for (int n = queue; n < each * QUEUES; n += QUEUES) {
                    assertThat(NumberedMessages.numberOf(consumer.receive(60_000)))
                            .isEqualTo(n);
                }
                assertThat(consumer.receiveNoWait()).isNull();
            }
        }
    }
}

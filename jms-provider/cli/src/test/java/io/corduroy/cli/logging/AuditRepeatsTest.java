package io.corduroy.cli.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.encoder.EchoEncoder;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.broker.access.AuditLog;
import io.corduroy.protocol.destination.DestinationSetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Each audit event is either on standard error or in the file. */
class AuditRepeatsTest {
    private static final long FILE_BYTES = 10_000;

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.corduroy.audit");
    private final ListAppender<ILoggingEvent> console = new ListAppender<>();
    private final AtomicLong nowNs = new AtomicLong();
    private final AuditRepeats repeats = new AuditRepeats(new EchoEncoder<>(), nowNs::get);
    private final List<String> spilled = new ArrayList<>();
    private final List<Runnable> hungWrites = new ArrayList<>();

    @TempDir
    private Path directory;

    @BeforeEach
    void attach() {
        console.addFilter(repeats);
        console.start();
        logger.addAppender(console);
    }

    @AfterEach
    void detach() {
        logger.detachAppender(console);
    }

    @Test
    void onlyTheFirstRoutineEventOfAnHourIsOnStandardError() throws IOException {
        Path file = divert(directory, Runnable::run);
        for (int i = 0; i < 10; i++) {
            connect("ann", "10.0.0.1:" + i);
            AuditLog.record(
                    AuditLog.Outcome.ALLOWED,
                    "",
                    DestinationSetting.SUBSCRIPTION_IDLE_TIME.key(),
                    "subscription.delete",
                    "s" + i);
        }
        assertThat(console.list).hasSize(2);

        connect("bob", "10.0.0.1:1");
        connect("ann", "10.0.0.2:1");
        nowNs.addAndGet(TimeUnit.HOURS.toNanos(1));
        connect("ann", "10.0.0.1:1");

        assertThat(console.list).hasSize(5);
        assertThat(Files.readAllLines(file)).hasSize(18).doesNotHaveDuplicates();
    }

    @Test
    void denialsAndChangesAreNeverDiverted() {
        divert(directory, Runnable::run);
        for (int i = 0; i < 2; i++) {
            AuditLog.record(AuditLog.Outcome.DENIED, "ann", "CLIENT 10.0.0.1:1", "connect", "");
            AuditLog.record(
                    AuditLog.Outcome.ALLOWED,
                    "ann",
                    "CLIENT 10.0.0.1:1",
                    "message.purge",
                    ":1\" operation=\"connect\"");
        }

        assertThat(console.list).hasSize(4);
    }

    @Test
    void whatTheFileCannotTakeGoesToStandardError() {
        divert(directory.resolve("missing"), Runnable::run);
        connect("ann", "10.0.0.1:1");
        connect("ann", "10.0.0.1:2");

        assertThat(console.list).hasSize(1);
        assertThat(spilled).singleElement().asString().contains("10.0.0.1:2");
    }

    @Test
    void aWriteThatHangsHoldsNoLoginAndLosesNoEvent() throws IOException {
        Path file = divert(directory, hungWrites::add);

        for (int port = 0; port < AuditFile.MAX_QUEUED + 3; port++) {
            connect("ann", "10.0.0.1:" + port);
        }
        assertThat(console.list).as("the first event and the overflow").hasSize(3);
        hungWrites.forEach(Runnable::run);

        assertThat(Files.readAllLines(file)).hasSize(AuditFile.MAX_QUEUED).doesNotHaveDuplicates();
    }

    @Test
    void whatIsUnwrittenAtTheExitGoesToStandardError() {
        divert(directory, hungWrites::add);
        connect("ann", "10.0.0.1:1");
        connect("ann", "10.0.0.1:2");

        repeats.stopDiverting();
        connect("ann", "10.0.0.1:3");

        assertThat(spilled).singleElement().asString().contains("10.0.0.1:2");
        assertThat(console.list).hasSize(2);
    }

    @Test
    void aFullFileReplacesThePreviousOne() throws IOException {
        Path file = divert(directory, Runnable::run);

        for (int port = 1_000; port < 1_300; port++) {
            connect("ann", "10.0.0.1:" + port);
        }

        Path previous = directory.resolve("audit.log.1");
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("audit.log", "audit.log.1");
        assertThat(Files.size(previous)).isBetween(FILE_BYTES, FILE_BYTES + 200);
        List<String> kept = new ArrayList<>(Files.readAllLines(previous));
        kept.addAll(Files.readAllLines(file));
        for (int i = 0; i < kept.size(); i++) {
            assertThat(kept.get(i)).contains("10.0.0.1:" + (1_300 - kept.size() + i));
        }
        assertThat(spilled).isEmpty();
    }

    private Path divert(Path parent, Executor writer) {
        Path file = parent.resolve("audit.log");
        repeats.divertTo(new AuditFile(file, FILE_BYTES, writer, line -> spilled.add(new String(line, UTF_8))));
        return file;
    }

    private static void connect(String user, String peer) {
        AuditLog.record(AuditLog.Outcome.ALLOWED, user, "STOMP " + peer, "connect", "id");
    }
}

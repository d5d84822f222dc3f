package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.encoder.EchoEncoder;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.broker.access.AuditLog;
import io.corduroy.protocol.DestinationSetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Each audit event is either on standard error or in the file. */
class AuditRepeatsTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.corduroy.audit");
    private final ListAppender<ILoggingEvent> console = new ListAppender<>();
    private final AtomicLong nowNs = new AtomicLong();
    private final AuditRepeats repeats = new AuditRepeats(new EchoEncoder<>(), nowNs::get, 60_000);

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
        Path file = repeats.divertTo(directory);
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
        repeats.divertTo(directory);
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
    void whatTheFileCannotTakeStaysOnStandardError() {
        repeats.divertTo(directory.resolve("missing"));
        connect("ann", "10.0.0.1:1");
        connect("ann", "10.0.0.1:2");

        assertThat(console.list).hasSize(2);
    }

    @Test
    void aWriteThatHangsHoldsNoLoginAndLosesNoEvent() {
        CompletableFuture<Boolean> disk = new CompletableFuture<>();
        AuditRepeats hanging = new AuditRepeats(
                new EchoEncoder<>() {
                    @Override
                    public byte[] encode(ILoggingEvent event) {
                        disk.completeOnTimeout(true, 60, TimeUnit.SECONDS).join();
                        return super.encode(event);
                    }
                },
                nowNs::get);
        hanging.divertTo(directory.resolve("missing"));
        console.clearAllFilters();
        console.addFilter(hanging);

        for (int port = 1; port <= 3; port++) {
            connect("ann", "10.0.0.1:" + port);
        }

        assertThat(disk.complete(true))
                .as("the logins have ended before the write")
                .isTrue();
        assertThat(console.list).hasSize(3);
    }

    private static void connect(String user, String peer) {
        AuditLog.record(AuditLog.Outcome.ALLOWED, user, "STOMP " + peer, "connect", "id");
    }
}

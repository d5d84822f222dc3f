package io.corduroy.faults.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.CommandProcess;
import io.corduroy.harness.TcpProxy;
import io.corduroy.protocol.mirror.MirrorRequest;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The manual's table of what can go wrong in a planned switch, under load. */
@Tag("full")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class InterruptedSwitchTest {
    private static final int PARTITIONS = 3;
    private static final int FAILED = 1;
    private static final int CONFLICT = 4;

    private final Path directory = Site.workDirectory("interrupted-switch-");
    private final Site east = new Site(directory.resolve("east"), 1, PARTITIONS);
    private final Site west = new Site(directory.resolve("west"), 1, PARTITIONS);
    private final TcpProxy link = new TcpProxy(east.url());
    private final HeldResponses responses = new HeldResponses(link);
    private final MirrorProcess mirror;
    private final Applications applications;

    InterruptedSwitchTest() throws IOException {
        east.start();
        mirror = west.startMirror(link.url());
        applications = new Applications("load", Site.urlOf(east, west) + "?reconnectTimeoutMs=240000", PARTITIONS);
    }

    @AfterEach
    void endEverything() throws IOException {
        applications.close();
        east.close();
        west.close();
        link.close();
    }

    @Test
    void applicationsContinueAfterEveryInterruption() throws Exception {
        applications.continueThrough(() -> {
            timeOut();
            applications.awaitProgress();
            loseTheMirrorAndUnfence();
            applications.awaitProgress();
            mirror.process().startMirror(link.url());
            restartTheMirrorBeforeTheDecision();
            applications.awaitProgress();
            restartTheMirrorAfterTheDecision();
        });
        applications.finish();

        east.kill();
        east.start();
        CommandProcess refused = CommandProcess.run("mirror", "unfence", "--url", east.url());
        assertThat(refused.status()).as(refused.errors()).isEqualTo(CONFLICT);
        assertThat(isFenced()).as("fenced after a restart").isTrue();

        west.kill();
        CommandProcess.run("mirror", "unfence", "--force", "--url", east.url()).succeeded();
        Await.until("the old site accepts clients", () -> !isFenced());
    }

    private void timeOut() throws Exception {
        responses.holdFrom(MirrorRequest.BeginSwitch.class);
        CommandProcess late = mirror.run("switch", "--timeout", "5s");
        responses.release();

        assertThat(late.status()).as(late.output()).isEqualTo(FAILED);
        assertThat(late.errors()).contains("did not finish in time");
    }

    private void loseTheMirrorAndUnfence() throws Exception {
        killTheMirrorAfter(MirrorRequest.BeginSwitch.class);
        CommandProcess.run("mirror", "unfence", "--url", east.url()).succeeded();
    }

    private void restartTheMirrorBeforeTheDecision() throws Exception {
        killTheMirrorAfter(MirrorRequest.BeginSwitch.class);
        mirror.process().startMirror(link.url());
        Await.until("the mirror has lifted the fence", () -> !isFenced());
    }

    private void restartTheMirrorAfterTheDecision() throws Exception {
        killTheMirrorAfter(MirrorRequest.DecideSwitch.class);
        mirror.process().startMirror(link.url());
        mirror.awaitServing();
    }

    /** The request reaches the source, and the mirror never gets the response. */
    private void killTheMirrorAfter(Class<? extends MirrorRequest> request) throws Exception {
        responses.holdFrom(request);
        FutureTask<CommandProcess> command = new FutureTask<>(() -> mirror.run("switch", "--timeout", "4m"));
        new Thread(command, "switch").start();
        Await.until("the source has responded", responses::holdsOne);
        Await.until("the source is fenced", this::isFenced);
        mirror.process().kill();
        responses.release();

        assertThat(command.get().status()).isEqualTo(FAILED);
        assertThat(command.get().errors()).contains("the mirror has stopped");
    }

    private boolean isFenced() {
        try {
            new CorduroyConnectionFactory(east.url()).createConnection().close();
            return false;
        } catch (JMSException e) {
            return String.valueOf(e.getMessage()).contains("this site is fenced");
        }
    }
}

package io.corduroy.faults.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.CommandProcess;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A lost site returns after the promotion, and clients list it first. {@code -Dreturns=N} is the number of promotions: every
 * second is that of a stopped mirror, and every third source is a cluster. It prints how soon the old site is fenced.
 */
@Tag("full")
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class ReturningSiteTest {
    private static final String SMALL_LOGS = "log.segment-size=8MiB";
    private static final long WAIT_MS = 120_000;

    @Test
    void noClientGoesBackAndTheOldSiteIsFenced() throws Exception {
        for (int number = 1; number <= Integer.getInteger("returns", 3); number++) {
            Path directory = Site.workDirectory("returning-");
            try (Site east = new Site(directory.resolve("east"), number % 3 == 0 ? 3 : 1, 2, SMALL_LOGS);
                    Site west = new Site(directory.resolve("west"), 1, 2, SMALL_LOGS)) {
                promote(east, west, number % 2 == 0);
                System.out.println("promotion " + number + ": fenced " + letReturn(east, west) + " ms after its start");
            }
            Site.delete(directory);
        }
    }

    private static void promote(Site east, Site west, boolean stopped) throws Exception {
        east.start();
        MirrorProcess mirror = west.startMirror(east.url());
        if (stopped) {
            west.kill();
        } else {
            mirror.process().signal("STOP");
        }
        send(east.url(), "stranded");
        east.kill();
        if (!stopped) {
            mirror.process().signal("CONT");
            mirror.awaitState("connecting");
        }
        mirror.promote();
        if (stopped) {
            west.start();
        }
    }

    /** Returns the time from the old site's start to its fence. */
    private static long letReturn(Site east, Site west) throws Exception {
        String both = Site.urlOf(east, west) + "?reconnectTimeoutMs=-1";
        try (JMSContext context = new CorduroyConnectionFactory(both).createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
            send(both, "held");
            JMSConsumer consumer = context.createConsumer(context.createQueue("orders"));
            Message held = consumer.receive(WAIT_MS);

            east.startProcesses();
            long startedNs = System.nanoTime();
            Await.until(
                    "the old site is fenced", () -> Files.notExists(west.data(1).resolve("source-to-fence")));
            long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNs);
            assertThat(CommandProcess.run("mirror", "unfence", "--url", east.url())
                            .errors())
                    .contains("must stay fenced");

            // The clients must stay away without the fence too.
            CommandProcess.run("mirror", "unfence", "--force", "--url", east.url())
                    .succeeded();
            assertThat(orders(east)).containsExactly("stranded");
            west.kill();
            west.start();
            held.acknowledge();
            send(both, "later");

            assertThat(consumer.receiveBody(String.class, WAIT_MS)).isEqualTo("later");
            assertThat(orders(east)).containsExactly("stranded");
            return tookMs;
        }
    }

    private static void send(String url, String text) {
        try (JMSContext context = new CorduroyConnectionFactory(url).createContext()) {
            context.createProducer().send(context.createQueue("orders"), text);
        }
    }

    private static List<String> orders(Site site) throws JMSException {
        List<String> texts = new ArrayList<>();
        try (JMSContext context = new CorduroyConnectionFactory(site.url()).createContext()) {
            Enumeration<?> messages =
                    context.createBrowser(context.createQueue("orders")).getEnumeration();
            while (messages.hasMoreElements()) {
                texts.add(((Message) messages.nextElement()).getBody(String.class));
            }
        }
        return texts;
    }
}

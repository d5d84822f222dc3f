package io.corduroy.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.BrokerProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What becomes of an application's calls while the broker is away for longer than connections wait for it, and of the next ones. */
class AbsentBrokerTest {

    private static final Logger log = LoggerFactory.getLogger(AbsentBrokerTest.class);

    /** A call of the application, in another thread of it. */
    private static BufferedReader call(String what) throws IOException {
        String url = System.getProperty("server.url") + "/orders/calls?call="
                + URLEncoder.encode(what, StandardCharsets.UTF_8);
        return new BufferedReader(
                new InputStreamReader(java.net.URI.create(url).toURL().openStream(), StandardCharsets.UTF_8));
    }

    /** How a broker goes, and comes back. */
    private enum Absence {
        KILLED {
            @Override
            void begin(BrokerProcess broker) throws InterruptedException {
                broker.kill();
            }

            @Override
            void end(BrokerProcess broker) throws IOException {
                broker.start();
            }
        },
        /** As behind a cut of the network: it has everything when it is back. */
        SILENT {
            @Override
            void begin(BrokerProcess broker) throws IOException {
                broker.signal("STOP");
            }

            @Override
            void end(BrokerProcess broker) throws IOException {
                broker.signal("CONT");
            }
        };

        abstract void begin(BrokerProcess broker) throws IOException, InterruptedException;

        abstract void end(BrokerProcess broker) throws IOException;
    }

    @Test
    void everyCallEndsAndThePoolHeals() throws Exception {
        Database.start();
        try (BrokerProcess broker = Brokers.one("listen.heartbeat=1s");
                ServerProcess server = new ServerProcess()) {
            broker.start();
            server.start();
            for (Absence absence : Absence.values()) {
                log.info("a broker that is {}", absence);
                everyCallEndsAndThePoolHeals(broker, absence);
            }
        }
    }

    private static void everyCallEndsAndThePoolHeals(BrokerProcess broker, Absence absence) throws Exception {
        assertThat(call("send").readLine()).isEqualTo("ok");

        try (BufferedReader receive = call("receive");
                BufferedReader commit = call("commit")) {
            assertThat(receive.readLine()).isEqualTo("calling");
            assertThat(commit.readLine()).isEqualTo("calling");
            absence.begin(broker);
            assertThat(call("go on").readLine()).isEqualTo("ok");

            assertThat(receive.readLine()).isEqualTo("jakarta.jms.JMSRuntimeException");
            assertThat(commit.readLine()).startsWith("jakarta.transaction.").endsWith("Exception");
        }
        assertThat(call("send").readLine()).isEqualTo("jakarta.jms.JMSRuntimeException");

        absence.end(broker);
        assertThat(call("send").readLine()).isEqualTo("ok");
    }
}

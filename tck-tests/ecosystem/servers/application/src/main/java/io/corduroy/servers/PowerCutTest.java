package io.corduroy.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Postgres;
import io.corduroy.servers.CommitGate.Moment;
import io.corduroy.servers.powercut.BookingBean;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server, the broker and PostgreSQL are killed around commit decisions, and return in different orders. */
@Timeout(2400)
@EnabledIfSystemProperty(named = "bookings.source", matches = ".+")
class PowerCutTest {

    private static final Logger LOG = LoggerFactory.getLogger(PowerCutTest.class);

    /** Longer than Payara waits for its own recovery. */
    private static final long LATE_MS = 125_000;

    /** Longer than the server's connections try to reconnect. */
    private static final long OUTAGE_MS = 25_000;

    private static final long TIMEOUT_MS = 240_000;
    private static final String WEB_XML = """
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
                <context-param>
                    <param-name>build</param-name>
                    <param-value>%s</param-value>
                </context-param>
                <resource-ref>
                    <res-ref-name>jms/corduroy</res-ref-name>
                    <res-type>jakarta.jms.ConnectionFactory</res-type>
                    <lookup-name>%s</lookup-name>
                </resource-ref>
                <resource-ref>
                    <res-ref-name>jdbc/bookings</res-ref-name>
                    <res-type>javax.sql.DataSource</res-type>
                    <lookup-name>%s</lookup-name>
                </resource-ref>
            </web-app>
            """;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final BrokerProcess broker = Brokers.one();
    private final Postgres postgres =
            new Postgres(Files.createTempDirectory(Path.of(System.getProperty("work.dir")), "postgres-"));
    private final CommitGate gate = new CommitGate(Integer.getInteger("bookings.port"), postgres.port);
    private final ServerProcess server = new ServerProcess(PowerCutTest::archive);

    /** What must exist once as a row and once as a message. */
    private final List<String> booked = new ArrayList<>();

    PowerCutTest() throws Exception {}

    private static WebArchive archive(String build) {
        return JavaEe8.adapt(ShrinkWrap.create(WebArchive.class, "orders.war")
                .addPackage(BookingBean.class.getPackage())
                .setWebXML(new StringAsset(WEB_XML.formatted(
                        build, System.getProperty("connection.factory"), System.getProperty("bookings.source")))));
    }

    @Test
    void rowAndMessageAgreeInAnyStartOrder() throws Exception {
        Database.start(); // the server's configuration names it
        try (broker;
                postgres;
                gate;
                server) {
            postgres.execute("create table bookings (text varchar(100))");
            broker.start();
            server.start();

            cutPower("undecided", Moment.BEFORE);
            server.restart();
            assertDatabaseIsUsable();
            Delay.forMs(LATE_MS);
            broker.start();
            assertRecovered("the server had no decision, and started without the broker");

            cutPower("broker-first", Moment.BEFORE, Moment.AFTER);
            broker.start();
            server.restart();
            assertRecovered("the broker returned first");

            cutPower("broker-late", Moment.BEFORE, Moment.AFTER);
            server.restart();
            server.kill();
            server.restart();
            Delay.forMs(LATE_MS);
            broker.start();
            assertRecovered("the server started twice without the broker");

            stopTransactions("broker-only", Moment.AFTER);
            broker.kill();
            gate.open();
            Delay.forMs(OUTAGE_MS);
            broker.start();
            assertRecovered("only the broker was killed");

            server.stop();
            broker.kill();
            server.restart();
            assertDatabaseIsUsable();
            broker.start();
            assertThat(call("last-row-first").get().statusCode()).isEqualTo(200);
            booked.add("last-row-first");
            assertRecovered("one more restart");
        }
    }

    /** Stops transactions at these moments, kills everything, and starts the database. */
    private void cutPower(String round, Moment... moments) throws Exception {
        for (Moment moment : moments) {
            stopTransactions(round, moment);
        }
        LOG.info("power cut {}: in doubt {}", round, inDoubt().size());
        server.kill();
        broker.kill();
        postgres.kill();
        postgres.restart();
    }

    private void stopTransactions(String round, Moment moment) throws Exception {
        int preparedBefore = InDoubt.atBroker(broker.url()).size();
        for (String way : List.of("message-first", "row-first", "bean")) {
            stop(moment, round + "-" + moment + "-" + way);
        }
        // In any server's order of resources, one of these has the broker before the database, and one after it.
        assertThat(InDoubt.atBroker(broker.url())).hasSizeGreaterThan(preparedBefore);
    }

    private void stop(Moment moment, String text) throws Exception {
        CompletableFuture<Void> stopped = gate.stopNext(moment);
        boolean redelivered = text.endsWith("bean");
        if (redelivered) {
            try (JMSContext context = Brokers.clients(broker.url()).createContext()) {
                context.createProducer().send(context.createQueue("orders"), text);
            }
        } else {
            CompletableFuture.anyOf(stopped, call(text)).get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
            assertThat(stopped).as("the request has ended before the gate").isDone();
        }
        stopped.get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        if (moment == Moment.AFTER || redelivered) {
            booked.add(text);
        }
    }

    private CompletableFuture<HttpResponse<String>> call(String text) {
        URI uri = URI.create(System.getProperty("server.url") + "/orders/calls?call=" + text);
        return http.sendAsync(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }

    private void assertDatabaseIsUsable() throws Exception {
        assertThat(call("row-only").get(100, TimeUnit.SECONDS).statusCode()).isEqualTo(200);
        postgres.execute("delete from bookings where text = 'row-only'");
    }

    private void assertRecovered(String after) throws Exception {
        long startNs = System.nanoTime();
        Await.atMost(TIMEOUT_MS, () -> rows().containsAll(booked) && inDoubt().isEmpty());

        assertThat(inDoubt()).as("in doubt after " + after).isEmpty();
        assertThat(rows()).as("rows after " + after).containsExactlyInAnyOrderElementsOf(booked);
        assertThat(messages()).as("messages after " + after).containsExactlyInAnyOrderElementsOf(booked);
        LOG.info(
                "{}: {} bookings agree after {} s",
                after,
                booked.size(),
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs));
    }

    private List<String> inDoubt() throws Exception {
        List<String> all = column("select gid from pg_prepared_xacts");
        all.addAll(InDoubt.atBroker(broker.url()));
        return all;
    }

    private List<String> rows() throws SQLException {
        return column("select text from bookings");
    }

    private List<String> column(String query) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = postgres.connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    private List<String> messages() throws Exception {
        List<String> texts = new ArrayList<>();
        try (JMSContext context = Brokers.clients(broker.url()).createContext()) {
            Enumeration<?> all =
                    context.createBrowser(context.createQueue("bookings")).getEnumeration();
            for (Object each : Collections.list(all)) {
                texts.add(((Message) each).getBody(String.class));
            }
        }
        return texts;
    }
}

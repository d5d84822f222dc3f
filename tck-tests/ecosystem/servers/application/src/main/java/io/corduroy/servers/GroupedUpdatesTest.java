package io.corduroy.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.Postgres;
import io.corduroy.servers.ledger.DepositBean;
import jakarta.jms.JMSContext;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.postgresql.xa.PGXADataSource;

/** Each message of a group reads what the previous one wrote. Derby's read locks would hide a fault, so this uses PostgreSQL. */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@DisabledIfSystemProperty(
        named = "server.home",
        matches = ".*tomee.*",
        disabledReason = "TomEE cannot create this data source")
class GroupedUpdatesTest {

    private static final int DEPOSITS = 2_000;
    private static final int ACCOUNTS = 4;
    private static final String WEB_XML = """
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
                <data-source>
                    <name>java:app/jdbc/ledger</name>
                    <class-name>org.postgresql.xa.PGXADataSource</class-name>
                    <server-name>127.0.0.1</server-name>
                    <port-number>%d</port-number>
                    <database-name>postgres</database-name>
                    <user>test</user>
                    <password>test</password>
                    <transactional>true</transactional>
                    <isolation-level>TRANSACTION_READ_COMMITTED</isolation-level>
                </data-source>
            </web-app>
            """;

    private static final BrokerProcess BROKER;
    private static final Postgres POSTGRES;

    static {
        try {
            Database.start(); // the server's configuration names it
            BROKER = Brokers.one();
            BROKER.start();
            POSTGRES = new Postgres(Files.createTempDirectory(Path.of(System.getProperty("work.dir")), "postgres-"));
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @AfterAll
    static void stop() throws IOException {
        POSTGRES.close();
    }

    @Deployment(testable = false)
    static WebArchive archive() throws URISyntaxException {
        return ShrinkWrap.create(WebArchive.class, "ledger.war")
                .addClass(DepositBean.class)
                .addAsLibrary(new File(PGXADataSource.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI()))
                .setWebXML(new StringAsset(WEB_XML.formatted(POSTGRES.port)));
    }

    @Test
    void noUpdateIsLost() throws Exception {
        POSTGRES.execute(
                "create table accounts as select generate_series(1, " + ACCOUNTS + ") id, 0 balance, 0 deposits");

        try (JMSContext context = Brokers.clients(BROKER.url()).createContext(JMSContext.SESSION_TRANSACTED)) {
            for (int i = 0; i < DEPOSITS; i++) {
                context.createProducer()
                        .setProperty("JMSXGroupID", String.valueOf(1 + i % ACCOUNTS))
                        .setProperty("rollsBack", i % 25 == 0)
                        .send(context.createQueue("deposits"), "1");
            }
            context.commit();
        }

        try (Connection database = POSTGRES.connect()) {
            Await.until("all deposits are committed", () -> sum(database, "deposits") >= DEPOSITS);
            assertThat(sum(database, "balance")).isEqualTo(DEPOSITS);
        }
    }

    private static int sum(Connection database, String column) throws SQLException {
        try (Statement statement = database.createStatement();
                ResultSet row = statement.executeQuery("select sum(" + column + ") from accounts")) {
            row.next();
            return row.getInt(1);
        }
    }
}

package io.corduroy.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An application that is deployed anew leaves nothing of the former one behind. */
@Timeout(900)
class RedeployedApplicationTest {

    private static final int TIMES = Integer.getInteger("redeployments", 20);
    /** The one that is there, and the last one, which servers keep until the next. */
    private static final int USUAL_COPIES = 2;

    private static final int PATIENCE_S = 90;

    private static final Pattern A_BEAN = Pattern.compile("io\\.corduroy\\.servers\\.app\\.OrderBean(?=[\\s,]|$)");
    private static final Pattern A_THREAD = Pattern.compile("(?m)^\"corduroy");

    /** What there is for the application outside of it. */
    private record Rest(long threads, long links) {
        static Rest of(ServerProcess server, BrokerProcess broker) throws IOException, JMSException {
            try (Connection connection = Brokers.clients(broker.url()).createConnection()) {
                String clients = ((AdminConnection) connection)
                        .administer(AdminVerb.NODE_STAT, Map.of())
                        .get(0)
                        .getOrDefault(AdminColumn.CLIENTS.key(), "");
                return new Rest(count(A_THREAD, server.ask("Thread.print")), Long.parseLong(clients));
            }
        }
    }

    private static long count(Pattern what, String text) {
        return what.matcher(text).results().count();
    }

    /** Threads of the server may have a former application in their hands until they work again, or end. */
    private static void awaitFormerCollected(ServerProcess server) throws IOException, InterruptedException {
        long copies;
        int attempt = 0;
        do {
            server.ask("GC.run");
            server.ask("GC.run"); // what had to be finalized is gone only now
            copies = count(A_BEAN, server.ask("VM.classloaders", "show-classes=true"));
            TimeUnit.SECONDS.sleep(copies > USUAL_COPIES ? 1 : 0);
        } while (copies > USUAL_COPIES && ++attempt < PATIENCE_S);
        assertThat(copies).isBetween(1L, (long) USUAL_COPIES);
    }

    @Test
    void neitherClassesNorThreadsNorLinksAreLeft() throws Exception {
        Database.start();
        try (BrokerProcess broker = Brokers.one();
                ServerProcess server = new ServerProcess()) {
            broker.start();
            server.start();
            try (Orders orders = new Orders(broker.url())) {
                orders.awaitAnswers(100);
                server.redeploy();
                orders.awaitAnswers(100);
                Rest usual = Rest.of(server, broker);
                for (int i = 1; i < TIMES; i++) {
                    server.redeploy();
                    orders.awaitAnswers(10);
                }
                orders.awaitAnswers(100);

                Rest last =
                        Rest.of(server, broker); // some more or less are in the pool, and not one for each deployment
                assertThat(last.threads()).isLessThan(usual.threads() + TIMES - 1);
                assertThat(last.links()).isLessThan(usual.links() + TIMES - 1);
                orders.finish();
                if (Boolean.getBoolean("server.forgets")) {
                    awaitFormerCollected(server);
                }
            }
        }
    }
}

package io.corduroy.servers;

import io.corduroy.harness.BrokerProcess;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The server is killed with transactions between prepare and commit; its recovery ends them in the broker and in the database alike. */
@Timeout(900)
class KilledServerTest {

    private static final int KILLS = Integer.getInteger("kills");

    @Test
    void whatTheServerLeavesInDoubtIsEndedByItsRecovery() throws Exception {
        Database.start();
        try (BrokerProcess broker = Brokers.one();
                ServerProcess server = new ServerProcess()) {
            broker.start();
            server.start();
            try (Orders orders = new Orders(broker.url())) {
                Set<String> seen = new HashSet<>();
                for (int kill = 1; kill <= KILLS; kill++) {
                    orders.awaitAnswers(20);
                    server.signal("STOP"); // and look whether this is the moment
                    while (!seen.addAll(InDoubt.atBroker(broker.url()))) {
                        server.signal("CONT");
                        orders.awaitAnswers(1);
                        server.signal("STOP");
                    }
                    server.kill();
                    Database.restart();
                    server.restart();
                }
                orders.awaitAnswers(100);
                orders.finish();
            }
        }
    }
}

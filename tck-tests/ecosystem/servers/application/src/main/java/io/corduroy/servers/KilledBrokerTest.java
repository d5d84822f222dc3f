package io.corduroy.servers;

import io.corduroy.harness.BrokerProcess;
import org.junit.jupiter.api.Test;

/**
 * A bean takes an order, writes to a database and replies, all in one transaction, while one of the three ends by
 * {@code kill -9}.
 */
class KilledBrokerTest {

    private static final int KILLS = Integer.getInteger("kills");

    @Test
    void eachOrderIsDoneOnceThoughTheBrokerIsKilled() throws Exception {
        Database.start();
        try (BrokerProcess broker = Brokers.one();
                ServerProcess server = new ServerProcess()) {
            broker.start();
            server.start();
            try (Orders orders = new Orders(broker.url())) {
                for (int kill = 1; kill <= KILLS; kill++) {
                    orders.awaitAnswers(100);
                    broker.kill();
                    broker.start();
                }
                orders.awaitAnswers(100);
                orders.finish();
            }
        }
    }
}

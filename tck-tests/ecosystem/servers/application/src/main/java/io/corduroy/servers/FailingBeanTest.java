package io.corduroy.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.BrokerProcess;
import jakarta.jms.JMSContext;
import org.junit.jupiter.api.Test;

/** With a back-off, a bean that fails on every message because its database rejects writes is paused, and no order is lost. */
class FailingBeanTest {

    private static final long BROKEN_MS = 5_000;

    @Test
    void noOrderIsGivenUp() throws Exception {
        System.setProperty(Application.BACK_OFF, "10000");
        Database.start();
        try (BrokerProcess broker = Brokers.one();
                ServerProcess server = new ServerProcess()) {
            broker.start();
            server.start();
            try (Orders orders = new Orders(broker.url());
                    JMSContext operator = Brokers.clients(broker.url()).createContext()) {
                orders.awaitAnswers(100);

                Database.refuse();
                assertThat(operator.createConsumer(operator.createQueue("DLQ")).receive(BROKEN_MS))
                        .isNull();
                Database.accept();

                orders.awaitAnswers(100);
                orders.finish();
            }
        }
    }
}

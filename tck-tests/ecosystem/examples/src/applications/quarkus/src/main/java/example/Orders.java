package example;

import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;

/** Sends an order, waits for its confirmation and exits. */
@QuarkusMain
public class Orders implements QuarkusApplication {

    @Inject
    ConnectionFactory factory;

    @Override
    public int run(String... arguments) {
        try (JMSContext jms = factory.createContext()) {
            jms.createProducer().send(jms.createQueue("orders"), "order 1");
            JMSConsumer confirmations = jms.createConsumer(jms.createQueue("confirmations"));
            System.out.println("received: " + confirmations.receiveBody(String.class, 30_000));
        }
        return 0;
    }
}

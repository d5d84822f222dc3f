package example;

import io.micronaut.context.ApplicationContext;
import io.micronaut.jms.pool.JMSConnectionPool;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;

/** Sends an order, waits for its confirmation and exits. */
public class Orders {

    public static void main(String[] arguments) {
        try (ApplicationContext application = ApplicationContext.run();
                JMSContext jms = application.getBean(JMSConnectionPool.class).createContext()) {
            application.getBean(Sender.class).order("order 1");
            JMSConsumer confirmations = jms.createConsumer(jms.createQueue("micronaut.confirmations"));
            System.out.println("received: " + confirmations.receiveBody(String.class, 30_000));
        }
        System.exit(0); // Micronaut does not close its pooled connections
    }
}

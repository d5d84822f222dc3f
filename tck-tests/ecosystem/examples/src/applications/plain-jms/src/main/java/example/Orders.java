package example;

import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;

/** Sends and receives one message. The optional argument is the broker URL. */
public class Orders {

    public static void main(String[] arguments) {
        String url = arguments.length > 0 ? arguments[0] : "corduroy:embedded:";
        ConnectionFactory factory = new CorduroyConnectionFactory(url);
        try (JMSContext jms = factory.createContext()) {
            Queue orders = jms.createQueue("orders");
            jms.createProducer().send(orders, "order 1");
            System.out.println("received: " + jms.createConsumer(orders).receiveBody(String.class, 30_000));
        }
    }
}

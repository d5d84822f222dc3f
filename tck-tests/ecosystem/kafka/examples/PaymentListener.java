import static java.nio.charset.StandardCharsets.UTF_8;

import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Topic;

/** Prints the card payments of a stream until it is stopped. The selector tests a Kafka header. */
public class PaymentListener {

    public static void main(String[] args) throws InterruptedException {
        if (args.length != 2) {
            System.err.println("usage: java -cp corduroy.jar PaymentListener.java URL STREAM");
            System.exit(2);
        }
        try (JMSContext context = new CorduroyConnectionFactory(args[0]).createContext()) {
            Topic stream = context.createTopic(args[1] + "?stream.start=earliest");
            context.createSharedDurableConsumer(stream, "cards", "method = 'card'")
                    .setMessageListener(PaymentListener::print);
            Thread.currentThread().join();
        }
    }

    private static void print(Message payment) {
        try {
            String json = new String(payment.getBody(byte[].class), UTF_8);
            System.out.println(payment.getStringProperty("JMSXGroupID") + " " + json);
        } catch (JMSException e) {
            throw new JMSRuntimeException(e.getMessage(), e.getErrorCode(), e);
        }
    }
}

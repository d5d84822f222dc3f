import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Topic;
import jakarta.jms.TransactionRolledBackRuntimeException;

/** Sends orders to a stream, 1,000 per transaction. */
public class SendOrders {

    public static void main(String[] args) {
        if (args.length != 3) {
            System.err.println("usage: java -cp corduroy.jar SendOrders.java URL STREAM COUNT");
            System.exit(2);
        }
        int count = Integer.parseInt(args[2]);
        try (JMSContext context = new CorduroyConnectionFactory(args[0]).createContext(JMSContext.SESSION_TRANSACTED)) {
            Topic stream = context.createTopic(args[1]);
            int committed = 0;
            while (committed < count) {
                int end = Math.min(committed + 1000, count);
                try {
                    for (int id = committed; id < end; id++) {
                        context.createProducer()
                                .setProperty("JMSXGroupID", "customer-" + id % 100) // The Kafka key.
                                .setProperty("region", id % 2 == 0 ? "north" : "south") // A Kafka header.
                                .send(stream, "{\"id\": " + id + ", \"cents\": " + (500 + id) + "}");
                    }
                    context.commit();
                    committed = end;
                    System.out.println("committed " + committed);
                } catch (TransactionRolledBackRuntimeException e) {
                    System.err.println("repeating the transaction: " + e.getMessage());
                }
            }
        }
    }
}

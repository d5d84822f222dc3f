package example.streams;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.interop.KillScenario;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TransactionRolledBackRuntimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A JMS application that sends orders and payments, and computes the results that the job must reach. */
final class Shop implements KillScenario.Input, AutoCloseable {
    private static final int ORDERS_PER_TRANSACTION = 500;

    final Map<String, Long> counts = new HashMap<>();
    final Map<String, Long> revenue = new HashMap<>();
    final Map<String, Long> paid = new HashMap<>();

    private final JMSContext context;

    Shop(String url) {
        context = new CorduroyConnectionFactory(url).createContext(JMSContext.SESSION_TRANSACTED);
    }

    /** Each even order N comes with the payment of order N / 2, so the join needs state from before the kills. */
    @Override
    public int write(int from, int to) throws JMSException {
        int next = from;
        while (next < to) {
            int end = Math.min(next + ORDERS_PER_TRANSACTION, to);
            try {
                commit(next, end);
                next = end;
            } catch (TransactionRolledBackRuntimeException e) {
                System.out.println("repeating a transaction: " + e.getMessage());
            }
        }
        return paid.size();
    }

    private void commit(int from, int to) throws JMSException {
        List<Message> orders = new ArrayList<>();
        for (int id = from; id < to; id++) {
            orders.add(send("orders", id, "{\"id\": " + id + ", \"cents\": " + cents(id) + "}"));
            if (id % 2 == 0) {
                send("payments", id / 2, "{\"order\": " + id / 2 + "}");
            }
        }
        context.commit();

        for (int id = from; id < to; id++) {
            long time = orders.get(id - from).getJMSTimestamp();
            Instant window = Instant.ofEpochMilli(time - time % OrderStatistics.WINDOW.toMillis());
            counts.merge(customer(id), 1L, Long::sum);
            revenue.merge(customer(id) + " " + window, cents(id), Long::sum);
            if (id % 2 == 0) {
                paid.put(Integer.toString(id / 2), cents(id / 2));
            }
        }
    }

    private Message send(String stream, int order, String json) throws JMSException {
        Message message = context.createTextMessage(json);
        message.setStringProperty("JMSXGroupID", customer(order));
        context.createProducer().send(context.createTopic(stream), message);
        return message;
    }

    private static String customer(int order) {
        return "customer-" + order % 100;
    }

    private static long cents(int order) {
        return 500L + order;
    }

    @Override
    public void close() {
        context.close();
    }
}

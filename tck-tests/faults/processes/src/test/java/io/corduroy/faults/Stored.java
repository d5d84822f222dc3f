package io.corduroy.faults;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.ArrayList;
import java.util.List;

/** Reads queues with Corduroy's client, because Classic's hides duplicates. */
public final class Stored {
    public static final long WAIT_MS = Await.LIMIT_MS;

    private Stored() {}

    /** Takes all texts from a queue, and waits for the expected number. */
    public static List<String> drain(String url, String queue, int expected) throws JMSException {
        try (JMSContext context = new CorduroyConnectionFactory(url).createContext()) {
            JMSConsumer consumer = context.createConsumer(context.createQueue(queue));
            List<String> texts = new ArrayList<>();
            while (true) {
                Message next = texts.size() < expected ? consumer.receive(WAIT_MS) : consumer.receiveNoWait();
                if (next == null) {
                    return texts;
                }
                texts.add(next.getBody(String.class));
            }
        }
    }
}

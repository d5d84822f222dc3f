package example;

import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;

/** Confirms orders while the application runs. */
@Singleton
public class Confirmations {

    private JMSContext jms;

    void start(@Observes StartupEvent event, ConnectionFactory factory) {
        jms = factory.createContext(JMSContext.SESSION_TRANSACTED);
        jms.createConsumer(jms.createQueue("orders")).setMessageListener(this::confirm);
    }

    void stop(@Observes ShutdownEvent event) {
        if (jms != null) {
            jms.close();
        }
    }

    /** Rolls back once, so that the broker discards the first confirmation and redelivers the order. */
    private void confirm(Message order) {
        try {
            int delivery = order.getIntProperty("JMSXDeliveryCount");
            String confirmation = "confirmed " + order.getBody(String.class) + " on delivery " + delivery;
            jms.createProducer().send(jms.createQueue("confirmations"), confirmation);
            if (delivery == 1) {
                jms.rollback();
            } else {
                jms.commit();
            }
        } catch (JMSException e) {
            jms.rollback();
            throw new JMSRuntimeException(e.getMessage(), e.getErrorCode(), e);
        }
    }
}

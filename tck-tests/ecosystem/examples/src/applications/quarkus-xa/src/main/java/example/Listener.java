package example;

import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.transaction.Transactional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Receives on a thread of its own, because the transaction must begin before the message arrives. */
@Singleton
public class Listener {

    @Inject
    ConnectionFactory factory;

    @Inject
    Confirmations confirmations;

    private final Thread thread = new Thread(this::listen, "orders");
    private volatile boolean running = true;

    void start(@Observes StartupEvent event) {
        thread.start();
    }

    void stop(@Observes ShutdownEvent event) throws InterruptedException {
        running = false;
        thread.join();
    }

    private void listen() {
        while (running) {
            try {
                deliverOne();
            } catch (Exception e) {
                Log.warn("the transaction failed; its message is redelivered unless it committed", e);
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
    }

    @Transactional
    void deliverOne() {
        try (JMSContext jms = factory.createContext();
                JMSConsumer orders = jms.createConsumer(jms.createQueue("xa.orders"))) {
            Message order = orders.receive(1_000);
            if (order != null) {
                confirmations.onMessage(order);
            }
        }
    }
}

package example;

import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.SendTo;

/** Sends an order, waits for the listener's confirmation and exits. */
@SpringBootApplication
public class Orders {

    public static void main(String[] arguments) {
        SpringApplication.run(Orders.class, arguments).close();
    }

    /** Fails once, so that the session rolls back and the broker redelivers the order. */
    @JmsListener(destination = "orders")
    @SendTo("confirmations")
    public String confirm(String order, @Header("JMSXDeliveryCount") int delivery) {
        if (delivery == 1) {
            throw new IllegalStateException("failing on purpose");
        }
        return "confirmed " + order + " on delivery " + delivery;
    }

    @Bean
    ApplicationRunner placeOrder(JmsTemplate jms, MeterRegistry meters, HealthIndicator corduroyHealthIndicator) {
        return arguments -> {
            jms.convertAndSend("orders", "order 1");
            System.out.println("received: " + jms.receiveAndConvert("confirmations"));
            System.out.println("health: " + corduroyHealthIndicator.health().getStatus());
            System.out.println("broker metrics: " + (meters.find("corduroy.node.connections").meter() != null));
        };
    }
}

package example;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.server.EmbeddedBroker;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import javax.jms.ConnectionFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.SendTo;

/** Sends an order, waits for the listener's confirmation and exits. */
@SpringBootApplication
public class Orders {

    public static void main(String[] arguments) {
        SpringApplication.run(Orders.class, arguments).close();
    }

    @Bean
    @ConditionalOnExpression("'${corduroy.url:}'.isEmpty()")
    EmbeddedBroker broker(MeterRegistry meters) throws IOException {
        EmbeddedBroker broker = EmbeddedBroker.onDirectory(Path.of("corduroy-data"), Map.of());
        broker.metrics().meters().bindTo(meters);
        return broker;
    }

    @Bean
    ConnectionFactory connectionFactory(Optional<EmbeddedBroker> broker, @Value("${corduroy.url:}") String url) {
        return new CachingConnectionFactory(new CorduroyConnectionFactory(broker.map(EmbeddedBroker::url).orElse(url)));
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
    ApplicationRunner placeOrder(JmsTemplate jms, MeterRegistry meters) {
        return arguments -> {
            jms.convertAndSend("orders", "order 1");
            System.out.println("received: " + jms.receiveAndConvert("confirmations"));
            System.out.println("broker metrics: " + (meters.find("corduroy.node.connections").meter() != null));
        };
    }
}

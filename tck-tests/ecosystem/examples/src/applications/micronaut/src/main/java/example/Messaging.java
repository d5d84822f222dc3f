package example;

import io.corduroy.client.CorduroyConnectionFactory;
import io.micronaut.context.annotation.Factory;
import io.micronaut.context.annotation.Value;
import io.micronaut.jms.annotations.JMSConnectionFactory;
import jakarta.jms.ConnectionFactory;

/** Provides the connection factory. */
@Factory
public class Messaging {

    @JMSConnectionFactory("corduroy")
    ConnectionFactory connectionFactory(@Value("${corduroy.url}") String url) {
        return new CorduroyConnectionFactory(url);
    }
}

package example;

import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import jakarta.jms.ConnectionFactory;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Provides the connection factory. */
public class Messaging {

    @Produces
    @Singleton
    ConnectionFactory connectionFactory(@ConfigProperty(name = "corduroy.url") String url) {
        return new CorduroyConnectionFactory(url);
    }
}

package io.corduroy.ra;

import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.resource.spi.work.WorkManager;
import java.util.Timer;

/** Internal: what the resource adapter needs from its activation specs. */
public interface EndpointSpec extends ActivationSpec {

    /** Returns the connection properties set on this spec. */
    BrokerAccess access();

    /** Creates the delivery to one message-driven bean, without starting it. */
    Endpoint createEndpoint(BrokerAccess defaults, MessageEndpointFactory endpoints, WorkManager threads, Timer timer);

    /** The delivery to one message-driven bean. */
    interface Endpoint {
        /** Starts connecting and returns at once. */
        void start();

        /** Stops delivery and waits for the messages in progress. */
        void stop();
    }
}

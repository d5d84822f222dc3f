package io.corduroy.ra;

import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.resource.spi.work.WorkManager;

/** Internal: what the resource adapter needs from its activation specs. */
public interface EndpointSpec extends ActivationSpec {

    /** Returns the connection properties set on this spec. */
    BrokerAccess access();

    /** Validates this spec together with what the bean's class declares. */
    default void validate(MessageEndpointFactory endpoints) throws InvalidPropertyException {
        validate();
    }

    /** Creates the delivery to one message-driven bean, without starting it. */
    Endpoint createEndpoint(BrokerAccess defaults, MessageEndpointFactory endpoints, WorkManager threads);

    /** The delivery to one message-driven bean. */
    interface Endpoint {
        /** Starts connecting and returns at once. */
        void start();

        /** Stops delivery and waits for the messages in progress. */
        void stop();
    }
}

package io.corduroy.client.spi;

import io.corduroy.protocol.DestinationName;
import jakarta.jms.Destination;

/** Creates the objects for temporary destinations, whose serialized form ties their classes to the API package. */
public interface TemporaryFactory {
    /** Returns a {@code TemporaryQueue} or {@code TemporaryTopic}, by the kind of the name. */
    Destination create(DestinationName name, TemporaryOwner owner);
}

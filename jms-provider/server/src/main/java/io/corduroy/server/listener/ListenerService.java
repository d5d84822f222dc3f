package io.corduroy.server.listener;

import io.corduroy.transport.PortProtocol;
import java.io.IOException;

/** A listener for another protocol, in a module of its own that the service loader finds. */
public interface ListenerService {

    /** The name of the protocol, which is also the section of its settings. */
    String protocol();

    /**
     * Prepares the protocol, once for all of its ports.
     *
     * @throws IOException if the certificate cannot be used
     */
    PortProtocol<?> open(ListenerContext context) throws IOException;
}

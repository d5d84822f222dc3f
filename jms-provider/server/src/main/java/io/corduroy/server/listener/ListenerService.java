package io.corduroy.server.listener;

import io.corduroy.transport.TcpListener;
import java.io.IOException;
import java.net.InetSocketAddress;

/** A listener for another protocol, in a module of its own that the service loader finds. */
public interface ListenerService {

    /** The name of the protocol, which is also the section of its settings. */
    String protocol();

    /**
     * Starts listening.
     *
     * @throws IOException if the address or the certificate cannot be used
     */
    TcpListener start(ListenerContext context, InetSocketAddress address) throws IOException;
}

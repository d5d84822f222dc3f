package io.corduroy.server.listener;

import io.corduroy.protocol.message.KafkaBatchDecoder;
import io.corduroy.transport.TcpListener;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.ServiceLoader;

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

    /** Decodes the batches that this protocol's producers have stored, even while no listener runs. */
    default Optional<KafkaBatchDecoder> decoder() {
        return Optional.empty();
    }

    /** The service for a protocol, if its module is on the class path. */
    static Optional<ListenerService> find(String protocol) {
        for (ListenerService service :
                ServiceLoader.load(ListenerService.class, ListenerService.class.getClassLoader())) {
            if (service.protocol().equals(protocol)) {
                return Optional.of(service);
            }
        }
        return Optional.empty();
    }
}

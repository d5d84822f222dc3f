package io.corduroy.server.cluster;

import io.corduroy.server.config.ListenAddress;
import io.corduroy.transport.GuestProtocol;
import io.corduroy.transport.LinkOptions;
import java.util.Optional;

/** Lets a second protocol use the ports on which nodes listen for each other. Any thread. */
public interface PeerPort {

    /** Has the TLS options and the secret of those ports. */
    LinkOptions security();

    /** Where another node listens; empty if it is unknown. */
    Optional<ListenAddress> addressOf(int node);

    /** Serves the protocol on this node's port. */
    void host(GuestProtocol protocol);
}

package io.corduroy.server.mirror;

import io.corduroy.protocol.frame.Frame;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.Loop;
import java.io.IOException;
import java.util.List;

/** How to reach a mirror's source and log in there. */
public interface Source {

    /** Addresses of its nodes; any one of them will do. */
    List<String> addresses();

    /** Starts to open a link. */
    Link<Frame> dial(Loop loop, String address, LinkHandler<Frame> handler);

    /** Empty for anonymous. */
    String user();

    /** The password or a current access token; called for each login. It may block. */
    String password() throws IOException;
}

package io.corduroy.server.mirror;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.loop.Loop;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** How to reach a mirror's source and log in there. */
public interface MirrorSource {

    /** Addresses of its nodes; any one of them will do. */
    List<String> addresses();

    /**
     * Starts to open a link, and keeps its access token current if it has one.
     *
     * @param handler makes the link's handler, which sends the supplied Hello once the link is open
     */
    Link<Frame> dial(
            Loop loop,
            String address,
            ClientFrame.Hello hello,
            Function<Supplier<ClientFrame.Hello>, LinkHandler<Frame>> handler);

    /** What a later process needs to reach it. */
    StoredSource stored();

    /** Empty for anonymous. */
    String user();

    /** Called for each login. */
    String password() throws IOException;
}

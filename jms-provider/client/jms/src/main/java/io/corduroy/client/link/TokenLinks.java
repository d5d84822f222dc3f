package io.corduroy.client.link;

import io.corduroy.client.oauth.TokenCache;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.transport.LinkHandler;
import java.util.function.Function;
import java.util.function.Supplier;

/** Gives links that have no client engine the login and the token renewal of a connection. They must share one loop. */
public final class TokenLinks {
    private final TokenLogin.Shared shared;

    public TokenLinks(TokenCache tokens) {
        shared = new TokenLogin.Shared(tokens);
    }

    /**
     * The handler for a new link.
     *
     * @param handler makes the link's own handler, which gets the Hello with a token from the supplier once the link is open
     */
    public LinkHandler<Frame> login(
            ClientFrame.Hello hello, Function<Supplier<ClientFrame.Hello>, LinkHandler<Frame>> handler) {
        TokenLogin[] login = new TokenLogin[1];
        login[0] = new TokenLogin(shared, handler.apply(() -> login[0].withToken(hello)));
        return login[0];
    }
}

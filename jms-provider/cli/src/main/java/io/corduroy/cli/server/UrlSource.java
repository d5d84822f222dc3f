package io.corduroy.cli.server;

import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.CredentialOptions;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.client.config.BrokerUrl;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.link.LinkConnector;
import io.corduroy.client.link.TokenLinks;
import io.corduroy.client.oauth.OAuthOptions;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.mirror.MirrorSource;
import io.corduroy.server.mirror.SourceRefusedException;
import io.corduroy.server.mirror.StoredSource;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.loop.Loop;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** A mirror's source as a client URL names it, with the client's TLS and OAuth options. */
public final class UrlSource implements MirrorSource {

    private final BrokerUrl url;
    private final LinkConnector connector;
    private final Optional<TokenLinks> tokens;
    private final StoredSource given;

    public UrlSource(String written, CredentialOptions credentials) {
        this(credentials.forSource(written));
    }

    UrlSource(StoredSource given) {
        this.given = given;
        try {
            url = BrokerUrl.parse(given.url());
            if (url.scheme() == BrokerUrl.Scheme.EMBEDDED) {
                throw new IllegalArgumentException("the source of a mirror needs a corduroy:// or corduroy+ssl:// URL");
            }
            connector = LinkConnector.of(url, ClientOptions.of(url.options()), this);
            tokens = OAuthOptions.tokensOf(url.options(), null)
                    .filter(any -> given.user().isEmpty())
                    .map(TokenLinks::new);
        } catch (IllegalArgumentException | JMSException e) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public List<String> addresses() {
        return url.addresses();
    }

    @Override
    public Link<Frame> dial(
            Loop loop,
            String address,
            ClientFrame.Hello hello,
            Function<Supplier<ClientFrame.Hello>, LinkHandler<Frame>> handler) {
        return connector.dial(
                loop, address, tokens.isPresent() ? tokens.get().login(hello, handler) : handler.apply(() -> hello));
    }

    @Override
    public StoredSource stored() {
        return given;
    }

    @Override
    public String user() {
        return given.user().isEmpty() ? url.options().getOrDefault("user", "") : given.user();
    }

    @Override
    public String password() throws IOException {
        String ofUrl = given.user().isEmpty() ? url.options().getOrDefault("password", "") : "";
        try {
            return ofUrl.isEmpty() && tokens.isEmpty() ? given.currentPassword() : ofUrl;
        } catch (ConfigException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    public static CommandFailure failureOf(SourceRefusedException refusal) {
        int status = switch (refusal.code()) {
            case IN_USE -> ExitCode.CONFLICT;
            case RESOURCE_EXHAUSTED, UNSUPPORTED_VERSION -> ExitCode.FAILED;
            default -> ExitCode.UNREACHABLE;
        };
        return new CommandFailure(status, String.valueOf(refusal.getMessage()), refusal);
    }
}

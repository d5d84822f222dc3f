package io.corduroy.cli;

import io.corduroy.client.config.BrokerUrl;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.link.LinkConnector;
import io.corduroy.client.oauth.UrlCredentials;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.server.mirror.Source;
import io.corduroy.server.mirror.SourceRefusedException;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.Loop;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.util.List;

/** A mirror's source as a client URL names it, with the client's TLS and OAuth options. */
final class UrlSource implements Source {

    private final BrokerUrl url;
    private final LinkConnector connector;
    private final UrlCredentials inUrl;
    private final Credentials given;

    UrlSource(String written, Credentials given) {
        this.given = given;
        try {
            url = BrokerUrl.parse(written);
            if (url.scheme() == BrokerUrl.Scheme.EMBEDDED) {
                throw new IllegalArgumentException("the source of a mirror needs a corduroy:// or corduroy+ssl:// URL");
            }
            connector = LinkConnector.of(url, ClientOptions.of(url.options()), this);
            inUrl = new UrlCredentials(written);
        } catch (IllegalArgumentException | JMSException e) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public List<String> addresses() {
        return url.addresses();
    }

    @Override
    public Link<Frame> dial(Loop loop, String address, LinkHandler<Frame> handler) {
        return connector.dial(loop, address, handler);
    }

    @Override
    public String user() {
        return given.user().isEmpty() ? inUrl.user() : given.user();
    }

    @Override
    public String password() throws IOException {
        try {
            String ofUrl = given.user().isEmpty() ? inUrl.currentPassword() : "";
            return ofUrl.isEmpty() ? given.password() : ofUrl;
        } catch (JMSException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    static CommandFailure failureOf(SourceRefusedException refusal) {
        int status = switch (refusal.code()) {
            case IN_USE -> ExitCode.CONFLICT;
            case RESOURCE_EXHAUSTED, UNSUPPORTED_VERSION -> ExitCode.FAILED;
            default -> ExitCode.UNREACHABLE;
        };
        return new CommandFailure(status, String.valueOf(refusal.getMessage()), refusal);
    }
}

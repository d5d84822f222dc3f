package io.corduroy.http;

import io.corduroy.http.transport.HttpRefusals;
import io.corduroy.http.transport.HttpServer;
import io.corduroy.protocol.value.AccessTokens;
import io.corduroy.server.HttpService;
import io.corduroy.server.config.HttpSettings;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.link.DescriptorLimits;
import io.corduroy.transport.Listener;
import io.corduroy.transport.tls.ReloadingTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The entry point of the module. */
public final class ManagementHttp implements HttpService {
    private static final Logger LOG = LoggerFactory.getLogger(ManagementHttp.class);

    /** For the service loader. */
    public ManagementHttp() {}

    @Override
    public Listener start(Context context) throws IOException {
        ListenAddress address = context.config().get(HttpSettings.ADDRESS).orElseThrow();
        InetSocketAddress socket = new InetSocketAddress(address.host(), address.port());
        if (socket.isUnresolved()) {
            throw new IOException("http.address " + address + ": no such host");
        }
        Optional<ReloadingTls> tls = context.tls().isPresent()
                ? Optional.of(ReloadingTls.listening(context.tls().get()))
                : Optional.empty();
        boolean loopback = socket.getAddress().isLoopbackAddress();
        if (!loopback && !context.authenticator().verifiesUsers()) {
            LOG.warn(RequestAuthenticator.DISABLED);
        } else if (!loopback && tls.isEmpty()) {
            LOG.warn(
                    "passwords sent to http.address {} are not encrypted; set tls.enabled, and leave http.tls at auto",
                    address);
        }
        HttpRefusals refusals = new HttpRefusals();
        Router router = new Router(
                context,
                new RequestAuthenticator(context.config(), context.authenticator(), loopback, System::nanoTime),
                refusals);
        int tokenBytes = context.authenticator().acceptsTokens() ? AccessTokens.MAX_BYTES : 0;
        HttpServer server = new HttpServer(
                socket,
                tls,
                DescriptorLimits.ofProcess().serviceSockets(),
                HttpLimits.of(context.config()).bufferBytes(),
                tokenBytes,
                refusals,
                router::handle);
        String url = (tls.isPresent() ? "https://" : "http://") + new ListenAddress(address.host(), server.port());
        LOG.info("HTTP listening: url={}", url);
        router.startSampling();
        return new Running(url, server, router);
    }

    private record Running(String url, HttpServer server, Router router) implements Listener {
        @Override
        public void close() {
            server.close();
            router.close();
        }
    }
}

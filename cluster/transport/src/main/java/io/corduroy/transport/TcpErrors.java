package io.corduroy.transport;

import io.corduroy.transport.CloseReason.Kind;
import io.corduroy.transport.loop.ErrorText;
import io.corduroy.transport.secret.UnauthenticatedPeerException;
import io.corduroy.transport.tls.TlsOptions;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Translates Netty and JDK exceptions into close reasons and readable messages. */
public final class TcpErrors {

    private static final Pattern CERTIFICATE_ALERT =
            Pattern.compile("Received fatal alert: (\\w*certificate\\w*|unknown_ca)");

    private TcpErrors() {}

    static CloseReason reasonOf(@Nullable Throwable thrown) {
        Throwable cause = thrown instanceof DecoderException && thrown.getCause() != null ? thrown.getCause() : thrown;
        if (cause instanceof UnauthenticatedPeerException) {
            return new CloseReason(Kind.UNAUTHENTICATED, ErrorText.of(cause));
        }
        if (cause instanceof SslHandshakeTimeoutException) {
            return new CloseReason(Kind.HANDSHAKE_TIMEOUT, "TLS " + ErrorText.of(cause));
        }
        if (cause instanceof NotSslRecordException) {
            return new CloseReason(Kind.TLS_FAILED, "expected TLS, but the peer sent plaintext");
        }
        if (cause instanceof SSLException && ErrorText.of(cause).contains("Empty client certificate chain")) {
            return new CloseReason(
                    Kind.TLS_FAILED,
                    "the peer sent no client certificate from a trusted CA, and this port requires one");
        }
        if (cause instanceof SSLException && isAboutCertificate(cause)) {
            return new CloseReason(Kind.TLS_FAILED, "the peer's certificate is not trusted: " + ErrorText.of(cause));
        }
        if (cause instanceof SSLException) {
            return new CloseReason(Kind.TLS_FAILED, "TLS handshake failed: " + ErrorText.of(cause));
        }
        if (cause instanceof ClosedChannelException) {
            return new CloseReason(Kind.PEER, "the peer closed the link during a write");
        }
        if (cause instanceof IOException) {
            return new CloseReason(Kind.IO_ERROR, "the connection failed: " + ErrorText.of(cause));
        }
        return new CloseReason(Kind.HANDLER_ERROR, "the transport failed: " + cause);
    }

    /** The same for the side that connects. Java 17 sends the same alert for a missing and for a bad certificate. */
    static CloseReason reasonOfConnector(Throwable thrown, LinkOptions options) {
        CloseReason reason = reasonOf(thrown);
        Matcher alert = CERTIFICATE_ALERT.matcher(reason.text());
        if (reason.kind() != Kind.TLS_FAILED || !alert.find()) {
            return reason;
        }
        String problem = options.tls().flatMap(TlsOptions::identity).isPresent()
                ? "the server did not accept the client certificate"
                : "the server requires a client certificate, and none is configured";
        return new CloseReason(Kind.TLS_FAILED, problem + " (TLS alert " + alert.group(1) + ")");
    }

    private static boolean isAboutCertificate(Throwable thrown) {
        for (Throwable each = thrown; each != null; each = each.getCause()) {
            if (each instanceof CertPathBuilderException || each instanceof CertPathValidatorException) {
                return true;
            }
        }
        return false;
    }

    /** {@code 10.0.0.7:9750}, {@code [::1]:9750}, {@code broker.example:9750}. */
    public static String text(SocketAddress address) {
        if (!(address instanceof InetSocketAddress inet)) {
            return String.valueOf(address);
        }
        String host =
                inet.isUnresolved() ? inet.getHostString() : inet.getAddress().getHostAddress();
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + inet.getPort();
    }
}

package io.corduroy.kafka.wire;

import io.corduroy.kafka.api.ApiTable;
import io.corduroy.kafka.api.ConnectionState;
import io.corduroy.server.listener.NativeSession;
import io.corduroy.server.login.Authenticator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Version negotiation and the frames of SASL. After SaslHandshake version 0, tokens travel as frames of their own. A client that skips SASL is logged in at its first other request, by its
 * certificate or anonymously.
 *
 * <pre>
 *   NEW --SaslHandshake--&gt; NEGOTIATED -----the tokens-----&gt; AUTHENTICATED
 *    `-----------------------any other API-----------------------^           FAILED from each
 * </pre>
 *
 * <p>A client with an access token returns to NEGOTIATED with another SaslHandshake, to renew it (KIP-368).
 */
final class KafkaHandshake {

    private static final int MAX_API_VERSIONS_VERSION = 5;
    private static final int MAX_PRODUCT_LENGTH = 255;

    private enum State {
        NEW,
        NEGOTIATED,
        AUTHENTICATED,
        FAILED
    }

    private final ApiTable apis;
    private final NodeCheck nodeCheck;
    private final NativeSession session;
    private final ConnectionState connection;
    private final Authenticator authenticator;
    private @Nullable SaslLogin sasl;
    private boolean bareTokens;
    private State state = State.NEW;
    private String product = "Kafka client";

    KafkaHandshake(
            ApiTable apis,
            NativeSession session,
            ConnectionState connection,
            Authenticator authenticator,
            NodeCheck nodeCheck) {
        this.nodeCheck = nodeCheck;
        this.authenticator = authenticator;
        this.apis = apis;
        this.session = session;
        this.connection = connection;
    }

    static boolean covers(short apiKey) {
        return apiKey == ApiKeys.API_VERSIONS.id
                || apiKey == ApiKeys.SASL_HANDSHAKE.id
                || apiKey == ApiKeys.SASL_AUTHENTICATE.id;
    }

    static boolean supportsApiVersions(short version) {
        return version >= 0 && version <= MAX_API_VERSIONS_VERSION;
    }

    boolean isAuthenticated() {
        return state == State.AUTHENTICATED;
    }

    /** Whether the next frame is a SASL token instead of a request. */
    boolean expectsBareToken() {
        return bareTokens && state == State.NEGOTIATED;
    }

    boolean hasFailed() {
        return state == State.FAILED;
    }

    CompletableFuture<? extends ApiMessage> handle(KafkaRequest request) {
        short version = request.header().apiVersion();
        ApiMessage data = request.body().data();
        if (data instanceof SaslAuthenticateRequestData token) {
            return onToken(token.authBytes())
                    .thenApply(next -> new SaslAuthenticateResponseData()
                            .setAuthBytes(next)
                            .setSessionLifetimeMs(version == 0 ? 0 : session.lifetimeMs()));
        }
        return CompletableFuture.completedFuture(
                data instanceof SaslHandshakeRequestData offer
                        ? negotiate(offer, version)
                        : versions((ApiVersionsRequestData) data, version));
    }

    private ApiMessage versions(ApiVersionsRequestData request, short version) {
        if (!request.clientSoftwareName().isEmpty()) {
            connection.onClientSoftware(request.clientSoftwareName());
            String full = "Kafka client " + request.clientSoftwareName() + " " + request.clientSoftwareVersion();
            product = full.substring(0, Math.min(full.length(), MAX_PRODUCT_LENGTH));
        }
        ApiVersionCollection versions = apis.versions();
        versions.add(upTo(ApiKeys.API_VERSIONS, MAX_API_VERSIONS_VERSION));
        versions.add(upTo(ApiKeys.SASL_HANDSHAKE, 1));
        versions.add(upTo(ApiKeys.SASL_AUTHENTICATE, 2));
        Errors error = supportsApiVersions(version) ? nodeCheck.errorOf(request) : Errors.UNSUPPORTED_VERSION;
        return new ApiVersionsResponseData().setErrorCode(error.code()).setApiKeys(versions);
    }

    private static ApiVersion upTo(ApiKeys key, int maxVersion) {
        return new ApiVersion().setApiKey(key.id).setMaxVersion((short) maxVersion);
    }

    private ApiMessage negotiate(SaslHandshakeRequestData request, short version) {
        List<String> mechanisms = SaslLogin.mechanisms(authenticator);
        Errors error = Errors.NONE;
        if (state != State.NEW) {
            boolean renews = isAuthenticated()
                    && version > 0
                    && !bareTokens
                    && sasl != null
                    && sasl.isRenewableBy(request.mechanism());
            error = renews ? Errors.NONE : Errors.ILLEGAL_SASL_STATE;
        } else if (!mechanisms.contains(request.mechanism())) {
            error = Errors.UNSUPPORTED_SASL_MECHANISM;
        } else {
            sasl = new SaslLogin(authenticator, session, request.mechanism(), product);
            bareTokens = version == 0;
        }
        state = error == Errors.NONE ? State.NEGOTIATED : State.FAILED;
        return new SaslHandshakeResponseData().setErrorCode(error.code()).setMechanisms(mechanisms);
    }

    /** The server's next token. */
    CompletableFuture<byte[]> onToken(byte[] token) {
        SaslLogin login = state == State.NEGOTIATED ? sasl : null;
        state = State.FAILED;
        if (login == null) {
            throw Errors.ILLEGAL_SASL_STATE.exception("SaslAuthenticate must follow SaslHandshake");
        }
        return login.onToken(token).thenApply(next -> {
            state = login.isComplete() ? State.AUTHENTICATED : State.NEGOTIATED;
            return next;
        });
    }

    CompletableFuture<?> logInWithoutSasl() {
        return state == State.NEW
                ? session.logIn("", "", product).thenRun(() -> state = State.AUTHENTICATED)
                : CompletableFuture.failedFuture(Errors.ILLEGAL_SASL_STATE.exception("SaslAuthenticate is missing"));
    }
}

package io.corduroy.kafka.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.corduroy.kafka.api.Apis;
import io.corduroy.kafka.api.ConnectionState;
import io.corduroy.server.listener.NativeSession;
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

/**
 * Version negotiation and SASL PLAIN (RFC 4616). A client that skips SASL is logged in at its first other request, by its
 * certificate or anonymously.
 *
 * <pre>
 *   NEW --SaslHandshake--&gt; NEGOTIATED --SaslAuthenticate--&gt; AUTHENTICATED
 *    `-----------------------any other API-----------------------^           FAILED from each
 * </pre>
 */
final class Handshake {

    private static final String PLAIN = "PLAIN";
    private static final int MAX_API_VERSIONS_VERSION = 3;
    private static final int MAX_PRODUCT_LENGTH = 255;
    private static final int MAX_TOKEN_BYTES = 16 << 10;

    private enum State {
        NEW,
        NEGOTIATED,
        AUTHENTICATED,
        FAILED
    }

    private final Apis apis;
    private final NativeSession session;
    private final ConnectionState connection;
    private State state = State.NEW;
    private String product = "Kafka client";

    Handshake(Apis apis, NativeSession session, ConnectionState connection) {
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

    boolean hasFailed() {
        return state == State.FAILED;
    }

    CompletableFuture<? extends ApiMessage> handle(KafkaRequest request) {
        short version = request.header().apiVersion();
        ApiMessage data = request.body().data();
        if (data instanceof SaslAuthenticateRequestData token) {
            return authenticate(token);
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
        versions.add(upTo(ApiKeys.SASL_HANDSHAKE, 1)); // librdkafka looks for version 0, and then uses 1
        versions.add(upTo(ApiKeys.SASL_AUTHENTICATE, 2));
        Errors error = supportsApiVersions(version) ? Errors.NONE : Errors.UNSUPPORTED_VERSION;
        return new ApiVersionsResponseData().setErrorCode(error.code()).setApiKeys(versions);
    }

    private static ApiVersion upTo(ApiKeys key, int maxVersion) {
        return new ApiVersion().setApiKey(key.id).setMaxVersion((short) maxVersion);
    }

    private ApiMessage negotiate(SaslHandshakeRequestData request, short version) {
        Errors error = Errors.NONE;
        if (state != State.NEW) {
            error = Errors.ILLEGAL_SASL_STATE;
        } else if (version == 0) {
            error = Errors.UNSUPPORTED_VERSION;
        } else if (!request.mechanism().equals(PLAIN)) {
            error = Errors.UNSUPPORTED_SASL_MECHANISM;
        }
        state = error == Errors.NONE ? State.NEGOTIATED : State.FAILED;
        return new SaslHandshakeResponseData().setErrorCode(error.code()).setMechanisms(List.of(PLAIN));
    }

    private CompletableFuture<SaslAuthenticateResponseData> authenticate(SaslAuthenticateRequestData request) {
        boolean expected = state == State.NEGOTIATED;
        state = State.FAILED;
        if (!expected) {
            throw Errors.ILLEGAL_SASL_STATE.exception("SaslAuthenticate must follow SaslHandshake");
        }
        if (request.authBytes().length > MAX_TOKEN_BYTES) {
            throw Errors.SASL_AUTHENTICATION_FAILED.exception("the token has more than " + MAX_TOKEN_BYTES + " bytes");
        }
        String[] token = new String(request.authBytes(), UTF_8).split("\0", 4);
        if (token.length != 3 || token[1].isEmpty() || !(token[0].isEmpty() || token[0].equals(token[1]))) {
            throw Errors.SASL_AUTHENTICATION_FAILED.exception(
                    "a PLAIN token needs a user name, a password and no other authorization ID");
        }
        return logIn(token[1], token[2]).thenApply(done -> new SaslAuthenticateResponseData());
    }

    CompletableFuture<?> logInWithoutSasl() {
        return state == State.NEW
                ? logIn("", "")
                : CompletableFuture.failedFuture(Errors.ILLEGAL_SASL_STATE.exception("SaslAuthenticate is missing"));
    }

    private CompletableFuture<?> logIn(String user, String password) {
        return session.logIn(user, password, product).thenRun(() -> state = State.AUTHENTICATED);
    }
}

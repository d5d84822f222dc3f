package io.corduroy.kafka.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.corduroy.protocol.value.AccessTokens;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.listener.NativeSession;
import io.corduroy.server.listener.RequestFailure;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.ScramAlgorithm;
import io.corduroy.server.login.ScramLogins;
import io.corduroy.server.partition.LoopTasks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Takes a client's SASL tokens until its session is logged in: one for PLAIN (RFC 4616) and OAUTHBEARER, two for SCRAM. */
final class SaslLogin {

    private static final int MAX_TOKEN_BYTES = 16 << 10;

    private static final String PLAIN = "PLAIN";
    private static final String OAUTHBEARER = "OAUTHBEARER";

    private final Authenticator authenticator;
    private final NativeSession session;
    private final Optional<ScramAlgorithm> scram;
    private final String mechanism;
    private final String product;
    private @Nullable ScramExchange exchange;
    private boolean complete;

    /** For one of the {@link #mechanisms}. */
    SaslLogin(Authenticator authenticator, NativeSession session, String mechanism, String product) {
        this.authenticator = authenticator;
        this.session = session;
        this.scram = Arrays.stream(ScramAlgorithm.values())
                .filter(each -> each.mechanism().equals(mechanism))
                .findFirst();
        this.mechanism = mechanism;
        this.product = product;
    }

    static List<String> mechanisms(Authenticator authenticator) {
        List<String> all = new ArrayList<>(List.of(PLAIN));
        if (authenticator.scram().isPresent()) {
            Arrays.stream(ScramAlgorithm.values()).forEach(each -> all.add(each.mechanism()));
        }
        if (authenticator.acceptsTokens()) {
            all.add(OAUTHBEARER);
        }
        return all;
    }

    static int maxTokenBytes(Authenticator authenticator) {
        return MAX_TOKEN_BYTES + (authenticator.acceptsTokens() ? AccessTokens.MAX_BYTES : 0);
    }

    /** Whether the client may authenticate again: its login expires, and it keeps the mechanism (KIP-368). */
    boolean isRenewableBy(String offered) {
        return mechanism.equals(offered) && session.lifetimeMs() > 0;
    }

    boolean isComplete() {
        return complete;
    }

    /** The server's next token. No token may follow a failure, or come before the previous result. */
    CompletableFuture<byte[]> onToken(byte[] token) {
        int maxBytes = maxTokenBytes(authenticator);
        if (token.length > maxBytes) {
            throw Errors.SASL_AUTHENTICATION_FAILED.exception("the token has more than " + maxBytes + " bytes");
        }
        if (mechanism.equals(OAUTHBEARER)) {
            BearerMessage message = BearerMessage.parse(token);
            return logIn(message.user(), message.token());
        }
        if (scram.isEmpty()) {
            return plain(token);
        }
        ScramLogins users = authenticator.scram().orElseThrow();
        return exchange == null ? challenge(users, scram.get(), token) : verify(users, exchange, token);
    }

    private CompletableFuture<byte[]> plain(byte[] token) {
        String[] fields = new String(token, UTF_8).split("\0", 4);
        if (fields.length != 3 || fields[1].isEmpty() || !(fields[0].isEmpty() || fields[0].equals(fields[1]))) {
            throw Errors.SASL_AUTHENTICATION_FAILED.exception(
                    "a PLAIN token needs a user name, a password and no other authorization ID");
        }
        return logIn(fields[1], fields[2]);
    }

    /** If a renewed token cannot be checked now, the client gets the rest of its old lifetime and tries again in it. */
    private CompletableFuture<byte[]> logIn(String user, String password) {
        if (complete && !user.isEmpty() && !user.equals(session.welcome().user())) {
            throw Errors.SASL_AUTHENTICATION_FAILED.exception("re-authentication cannot change the user");
        }
        return completeWith(complete ? session.renew(password) : session.logIn(user, password, product), new byte[0]);
    }

    private CompletableFuture<byte[]> challenge(ScramLogins users, ScramAlgorithm algorithm, byte[] token) {
        ScramExchange.Greeting greeting = ScramExchange.Greeting.parse(token);
        return users.keysOf(greeting.user())
                .toCompletableFuture()
                .thenApplyAsync(
                        keys -> {
                            ScramExchange begun = new ScramExchange(
                                    algorithm,
                                    greeting,
                                    keys.orElseThrow(() -> new RequestFailure(
                                            ErrorCode.RESOURCE_EXHAUSTED,
                                            "too many pending authentication requests; try again later")));
                            exchange = begun;
                            return begun.challenge();
                        },
                        task -> LoopTasks.queue(session.loop(), task));
    }

    private CompletableFuture<byte[]> verify(ScramLogins users, ScramExchange begun, byte[] token) {
        ScramExchange.Proof proof = begun.finish(token);
        Authenticator.Login login = new Authenticator.Login(begun.user(), "", session.peer());
        return completeWith(
                session.logIn(begun.user(), users.verify(login, begun.algorithm(), proof.clientKey), product),
                proof.response);
    }

    private CompletableFuture<byte[]> completeWith(CompletableFuture<?> login, byte[] lastToken) {
        return login.thenApply(welcome -> {
            complete = true;
            return lastToken;
        });
    }
}

package io.corduroy.kafka.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.corduroy.server.login.ScramAlgorithm;
import io.corduroy.server.login.ScramKeys;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;

/**
 * The server's side of one SCRAM exchange (RFC 5802), on Kafka's messages and signatures. It decides nothing: it recovers the
 * client key, which the node's users verify. A malformed token throws an {@code ApiException} that does not quote it.
 */
final class ScramExchange {

    /** Room for the longest user name. Kafka's patterns recurse for each character of a name. */
    private static final int MAX_TOKEN_BYTES = 512;

    /**
     * A client's first token.
     *
     * @param user not verified
     */
    record Greeting(String user, ClientFirstMessage message) {

        static Greeting parse(byte[] token) {
            require(token.length <= MAX_TOKEN_BYTES);
            try {
                ClientFirstMessage message = new ClientFirstMessage(token);
                String user = ScramFormatter.username(message.saslName());
                require(message.authorizationId().isEmpty()
                        || message.authorizationId().equals(message.saslName()));
                require(!message.extensions().tokenAuthenticated());
                return new Greeting(user, message);
            } catch (SaslException | IllegalArgumentException e) {
                throw malformed();
            }
        }
    }

    /** What a client's final token yields. The response may be sent only if the key is right. */
    static final class Proof {
        final byte[] clientKey;
        final byte[] response;

        private Proof(byte[] clientKey, byte[] response) {
            this.clientKey = clientKey;
            this.response = response;
        }
    }

    private final ScramAlgorithm algorithm;
    private final Greeting greeting;
    private final ScramKeys keys;
    private final ScramFormatter formatter;
    private final ServerFirstMessage challenge;

    ScramExchange(ScramAlgorithm algorithm, Greeting greeting, ScramKeys keys) {
        this.algorithm = algorithm;
        this.greeting = greeting;
        this.keys = keys;
        try {
            formatter = new ScramFormatter(ScramMechanism.forMechanismName(algorithm.mechanism()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        challenge = new ServerFirstMessage(
                greeting.message().nonce(),
                formatter.secureRandomString(),
                keys.salt(greeting.user(), algorithm),
                keys.iterations());
    }

    String user() {
        return greeting.user();
    }

    ScramAlgorithm algorithm() {
        return algorithm;
    }

    byte[] challenge() {
        return challenge.toBytes();
    }

    Proof finish(byte[] token) {
        require(token.length <= 2 * MAX_TOKEN_BYTES);
        try {
            ClientFirstMessage first = greeting.message();
            ClientFinalMessage last = new ClientFinalMessage(token);
            // Older releases of librdkafka repeat their own nonce before the combined one.
            require(last.nonce().equals(challenge.nonce()) || last.nonce().equals(first.nonce() + challenge.nonce()));
            require(Arrays.equals(last.channelBinding(), gs2HeaderOf(first)));
            Proof proof = proofBy(keys, last);
            return keys.fallback().isEmpty() || keys.matches(algorithm, proof.clientKey)
                    ? proof
                    : proofBy(keys.fallback().get(), last);
        } catch (SaslException | IllegalArgumentException e) {
            throw malformed();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private Proof proofBy(ScramKeys tried, ClientFinalMessage last) throws GeneralSecurityException {
        ClientFirstMessage first = greeting.message();
        byte[] signature = formatter.clientSignature(tried.storedKey(algorithm), first, challenge, last);
        byte[] serverSignature = formatter.serverSignature(tried.serverKey(algorithm), first, challenge, last);
        return new Proof(
                ScramFormatter.xor(signature, last.proof()), new ServerFinalMessage(null, serverSignature).toBytes());
    }

    private static byte[] gs2HeaderOf(ClientFirstMessage first) {
        return (first.authorizationId().isEmpty() ? "n,," : "n,a=" + first.authorizationId() + ",").getBytes(UTF_8);
    }

    private static void require(boolean condition) {
        if (!condition) {
            throw malformed();
        }
    }

    private static RuntimeException malformed() {
        return Errors.SASL_AUTHENTICATION_FAILED.exception(
                "the SCRAM token is malformed or too long, or asks for channel binding, a delegation token or another"
                        + " authorization ID; a user name must be ASCII");
    }
}

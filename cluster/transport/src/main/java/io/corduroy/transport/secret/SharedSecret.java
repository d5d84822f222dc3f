package io.corduroy.transport.secret;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A secret that authenticates both ends of a connection to each other.
 *
 * <pre>
 *  connector                                                  listener
 *      "CRDY", 28 random bytes                       ──▶
 *                                                    ◀──      "CRDY", 28 random bytes
 *      HMAC-SHA256(secret, "connects", both lines)   ──▶
 *                                                    ◀──      HMAC-SHA256(secret, "listens", both lines)
 * </pre>
 *
 * <p>The secret is never sent, and the listener sends its proof only to an authenticated peer. The handshake neither
 * encrypts nor protects against tampering; use TLS for that. Immutable.
 */
public final class SharedSecret {
    private static final String ALGORITHM = "HmacSHA256";
    private static final SecureRandom RANDOM = new SecureRandom();

    /** The steps by which running peers come to use a secret. Peers that are one step apart can connect to each other. */
    public enum Use {
        /** Responds to a peer that begins the handshake, and otherwise acts as if there were no secret. */
        OFF,
        /** Also begins the handshake on the connections that it opens. */
        OPTIONAL,
        /** Also rejects a peer that does not begin it. */
        REQUIRED
    }

    private final SecretKeySpec key;
    private final Use use;

    /**
     * Unless the secret is required, the guarded protocol's connector must speak first, and not begin with {@code C}.
     *
     * @param text long and random, because a fake listener can brute-force a short one offline
     */
    public SharedSecret(String text, Use use) {
        this.use = use;
        key = new SecretKeySpec(text.getBytes(StandardCharsets.UTF_8), ALGORITHM);
    }

    /**
     * Runs the handshake on a new connection, blocking on the streams.
     *
     * @param connects whether this end opened the connection
     * @return the input to read from now on
     * @throws UnauthenticatedPeerException if the peer does not know the secret; discard its input
     * @throws IOException if the connection fails
     */
    public InputStream exchange(InputStream in, OutputStream out, boolean connects) throws IOException {
        if (!guards(connects)) {
            return in;
        }
        if (!leavesChoiceToPeer(connects)) {
            challenge(in, out, connects);
            return in;
        }
        PushbackInputStream peeked = new PushbackInputStream(in);
        int first = peeked.read();
        if (first < 0) {
            throw UnauthenticatedPeerException.hungUp();
        }
        peeked.unread(first);
        if (Challenge.beginsWith((byte) first)) {
            challenge(peeked, out, connects);
        }
        return peeked;
    }

    /** Whether a connection can have a handshake. */
    public boolean guards(boolean connects) {
        return !connects || use != Use.OFF;
    }

    /** Whether the peer's first byte decides if there is a handshake. */
    boolean leavesChoiceToPeer(boolean connects) {
        return !connects && use != Use.REQUIRED;
    }

    private void challenge(InputStream in, OutputStream out, boolean connects) throws IOException {
        Challenge challenge = begin(connects);
        say(out, challenge.opening());
        while (!challenge.isPassed()) {
            byte[] heard = in.readNBytes(challenge.nextBytes());
            if (heard.length < challenge.nextBytes()) {
                throw UnauthenticatedPeerException.hungUp();
            }
            say(out, challenge.respond(heard));
        }
    }

    private static void say(OutputStream out, byte[] line) throws IOException {
        out.write(line);
        out.flush();
    }

    Challenge begin(boolean connects) {
        byte[] random = new byte[Challenge.RANDOM_BYTES];
        RANDOM.nextBytes(random);
        return new Challenge(this, connects, random);
    }

    byte[] sign(byte[]... parts) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            for (byte[] part : parts) {
                mac.update(part);
            }
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK does not provide " + ALGORITHM, e);
        }
    }
}

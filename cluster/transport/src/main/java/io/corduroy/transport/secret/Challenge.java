package io.corduroy.transport.secret;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/** One end's state machine for the {@link SharedSecret} handshake. It does no I/O. Not thread-safe. */
public final class Challenge {
    /** Distinguishes a peer without a secret from one with a different secret. */
    public static final String GREETING = "CRDY";

    static final int RANDOM_BYTES = 28;

    private static final byte[] NOTHING = {};

    /** The next field expected from the peer. */
    private enum Next {
        GREETING(4),
        RANDOM(RANDOM_BYTES),
        PROOF(32),
        ANYTHING(0);

        private final int lengthBytes;

        Next(int lengthBytes) {
            this.lengthBytes = lengthBytes;
        }
    }

    private final SharedSecret secret;
    private final boolean connects;
    private final byte[] ownRandom;
    private byte[] theirRandom = NOTHING;
    private Next next = Next.GREETING;

    Challenge(SharedSecret secret, boolean connects, byte[] random) {
        this.secret = secret;
        this.connects = connects;
        this.ownRandom = random;
    }

    static boolean beginsWith(byte first) {
        return first == GREETING.charAt(0);
    }

    /** The first bytes to send. */
    byte[] opening() {
        return ByteBuffer.allocate(Next.GREETING.lengthBytes + RANDOM_BYTES)
                .put(ascii(GREETING))
                .put(ownRandom)
                .array();
    }

    /** The length of the next expected field. */
    int nextBytes() {
        return next.lengthBytes;
    }

    boolean isPassed() {
        return next == Next.ANYTHING;
    }

    /** Consumes the peer's next field and returns the response, which may be empty. */
    byte[] respond(byte[] heard) throws UnauthenticatedPeerException {
        switch (next) {
            case GREETING -> {
                if (!MessageDigest.isEqual(heard, ascii(GREETING))) {
                    throw new UnauthenticatedPeerException("the peer has no shared secret, and this side requires one");
                }
                next = Next.RANDOM;
                return NOTHING;
            }
            case RANDOM -> {
                theirRandom = heard.clone();
                next = Next.PROOF;
                return connects ? proof(true) : NOTHING;
            }
            case PROOF -> {
                if (!MessageDigest.isEqual(heard, proof(!connects))) {
                    throw new UnauthenticatedPeerException("the peer has a different shared secret");
                }
                next = Next.ANYTHING;
                return connects ? NOTHING : proof(false);
            }
            default -> throw new IllegalStateException("authentication is already complete");
        }
    }

    /** Includes the role, to prevent a reflection attack. */
    private byte[] proof(boolean ofWhoConnects) {
        return secret.sign(
                ascii(ofWhoConnects ? "connects" : "listens"),
                connects ? ownRandom : theirRandom,
                connects ? theirRandom : ownRandom);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}

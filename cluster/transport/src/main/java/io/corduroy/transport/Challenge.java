package io.corduroy.transport;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/** One end's part in the exchange that {@link SharedSecret} draws: says what to answer to what was heard, and does neither itself. */
final class Challenge {
    /** Tells a peer that knows of no secret from one that knows another. */
    static final String GREETING = "CRDY";

    static final int RANDOM_BYTES = 28;

    private static final byte[] NOTHING = {};

    /** What the peer says next. */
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

    /** What to say before anything was heard. */
    byte[] opening() {
        return ByteBuffer.allocate(Next.GREETING.lengthBytes + RANDOM_BYTES)
                .put(ascii(GREETING))
                .put(ownRandom)
                .array();
    }

    /** How many bytes to hear before there is something to answer. */
    int nextBytes() {
        return next.lengthBytes;
    }

    boolean isPassed() {
        return next == Next.ANYTHING;
    }

    /** What to say to the peer's next bytes, which may be nothing. */
    byte[] answer(byte[] heard) throws StrangerException {
        switch (next) {
            case GREETING -> {
                if (!MessageDigest.isEqual(heard, ascii(GREETING))) {
                    throw new StrangerException("the peer has no shared secret, and this side requires one");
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
                    throw new StrangerException("the peer has a different shared secret");
                }
                next = Next.ANYTHING;
                return connects ? NOTHING : proof(false);
            }
            default -> throw new IllegalStateException("authentication is already complete");
        }
    }

    /** The roles differ, or a stranger could send back to each end what that end has said. */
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

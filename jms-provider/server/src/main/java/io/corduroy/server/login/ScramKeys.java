package io.corduroy.server.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/**
 * What verifies a user's SCRAM logins (RFC 5802, section 3). As text: {@code scram$ITERATIONS$SEED$KEYS}, the last two in
 * Base64. The keys are the stored key and the server key for SHA-256, then those for SHA-512.
 *
 * <p>A client gets the salt before it has proved anything. It is therefore derived from the user's name and a secret seed
 * that the users of a file share, so that it looks the same whether or not the user exists, on every node and over time.
 */
public final class ScramKeys {

    /** The most that Kafka allows. A client computes them for each connection. */
    static final int ITERATIONS = 16_384;

    private static final String SCHEME = "scram";
    private static final int MIN_ITERATIONS = 4_096;
    private static final int SEED_BYTES = 32;
    private static final int SALT_BYTES = 16;
    private static final int KEYS_BYTES = 2 * (ScramAlgorithm.SHA_256.keyBytes() + ScramAlgorithm.SHA_512.keyBytes());

    private final int iterations;
    private final byte[] seed;
    private final byte[] keys;
    private final Optional<ScramKeys> fallback;

    private ScramKeys(int iterations, byte[] seed, byte[] keys) {
        this(iterations, seed, keys, Optional.empty());
    }

    private ScramKeys(int iterations, byte[] seed, byte[] keys, Optional<ScramKeys> fallback) {
        this.fallback = fallback;
        this.iterations = iterations;
        this.seed = seed;
        this.keys = keys;
    }

    /** Keys with a new seed that no password matches. */
    public static ScramKeys unmatchable(SecureRandom random) {
        byte[] seed = new byte[SEED_BYTES];
        random.nextBytes(seed);
        return new ScramKeys(ITERATIONS, seed, new byte[KEYS_BYTES]);
    }

    /** Keys with this seed that no password matches. */
    ScramKeys decoy() {
        return new ScramKeys(iterations, seed, new byte[KEYS_BYTES]);
    }

    /** A user's keys with this seed. */
    ScramKeys derive(String user, String password) {
        ByteBuffer derived = ByteBuffer.allocate(KEYS_BYTES);
        for (ScramAlgorithm algorithm : ScramAlgorithm.values()) {
            byte[] salted = algorithm.saltedPassword(password, salt(user, algorithm), iterations);
            derived.put(algorithm.hash(algorithm.hmac(salted, "Client Key".getBytes(UTF_8))));
            derived.put(algorithm.hmac(salted, "Server Key".getBytes(UTF_8)));
        }
        return new ScramKeys(iterations, seed, derived.array());
    }

    /**
     * Parses the text form.
     *
     * @throws IllegalArgumentException if it is malformed; the message does not quote it
     */
    static ScramKeys parse(String text) {
        String[] parts = text.split("\\$", -1);
        if (parts.length == 4 && parts[0].equals(SCHEME) && parts[1].matches("\\d{1,5}")) {
            int iterations = Integer.parseInt(parts[1]);
            byte[] seed = decode(parts[2]);
            byte[] keys = decode(parts[3]);
            if (iterations >= MIN_ITERATIONS
                    && iterations <= ITERATIONS
                    && seed.length == SEED_BYTES
                    && keys.length == KEYS_BYTES) {
                return new ScramKeys(iterations, seed, keys);
            }
        }
        throw new IllegalArgumentException("invalid SCRAM keys: expected " + SCHEME
                + "$ITERATIONS$SEED$KEYS, as written by \"corduroy user password --scram\"");
    }

    private static byte[] decode(String base64) {
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            return new byte[0]; // the caller rejects its length
        }
    }

    /** These keys, and those of the old password for a client that has it. */
    ScramKeys orElse(ScramKeys old) {
        return new ScramKeys(iterations, seed, keys, Optional.of(old));
    }

    /** Those of the old password during a rotation. They have the same salt. */
    public Optional<ScramKeys> fallback() {
        return fallback;
    }

    public int iterations() {
        return iterations;
    }

    public byte[] salt(String user, ScramAlgorithm algorithm) {
        return Arrays.copyOf(algorithm.hmac(seed, user.getBytes(UTF_8)), SALT_BYTES);
    }

    public byte[] storedKey(ScramAlgorithm algorithm) {
        return key(algorithm, 0);
    }

    public byte[] serverKey(ScramAlgorithm algorithm) {
        return key(algorithm, 1);
    }

    private byte[] key(ScramAlgorithm algorithm, int index) {
        int first = algorithm == ScramAlgorithm.SHA_256 ? 0 : 2 * ScramAlgorithm.SHA_256.keyBytes();
        int at = first + index * algorithm.keyBytes();
        return Arrays.copyOfRange(keys, at, at + algorithm.keyBytes());
    }

    public boolean matches(ScramAlgorithm algorithm, byte[] clientKey) {
        return MessageDigest.isEqual(storedKey(algorithm), algorithm.hash(clientKey));
    }

    String toText() {
        Base64.Encoder base64 = Base64.getEncoder();
        return SCHEME + '$' + iterations + '$' + base64.encodeToString(seed) + '$' + base64.encodeToString(keys);
    }

    /** Omits the seed and the keys. */
    @Override
    public String toString() {
        return SCHEME + '$' + iterations;
    }
}

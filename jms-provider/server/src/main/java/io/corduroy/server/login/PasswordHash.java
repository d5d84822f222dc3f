package io.corduroy.server.login;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * A salted password hash: PBKDF2 with HMAC-SHA512 (RFC 8018, section 5.2), deliberately slow against offline guessing.
 * As text: {@code pbkdf2-sha512$ITERATIONS$SALT$HASH}, the last two in Base64. Artemis's {@code ENC(ITERATIONS:SALT:HASH)}, with
 * HMAC-SHA1 and in hexadecimal, is read too.
 */
public final class PasswordHash {

    /** The iterations of new hashes, as OWASP's password storage cheat sheet advises for SHA-512. */
    public static final int ITERATIONS = 210_000;

    private static final String SCHEME = "pbkdf2-sha512";
    private static final int MAX_ITERATIONS = 10_000_000;
    private static final int SALT_BYTES = 16;
    private static final int HASH_BYTES = 32;

    private static final Pattern OF_ARTEMIS =
            Pattern.compile("ENC\\((\\d{1,8}):(\\p{XDigit}{16,256}):(\\p{XDigit}{32,256})\\)");

    private final boolean ofArtemis;
    private final int iterations;
    private final byte[] salt;
    private final byte[] hash;

    private PasswordHash(boolean ofArtemis, int iterations, byte[] salt, byte[] hash) {
        this.ofArtemis = ofArtemis;
        this.iterations = iterations;
        this.salt = salt;
        this.hash = hash;
    }

    /**
     * Hashes a password; takes tenths of a second with {@link #ITERATIONS}.
     *
     * @param iterations 1 to 10 million
     */
    public static PasswordHash of(String password, int iterations, SecureRandom random) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        return new PasswordHash(false, iterations, salt, derive(false, password, salt, iterations, HASH_BYTES));
    }

    /** A hash of no known password. It is free to make, and as slow to check as the slowest of the given ones. */
    static PasswordHash decoyOf(Collection<PasswordHash> hashes) {
        int iterations = hashes.stream().mapToInt(each -> each.iterations).max().orElse(1);
        return new PasswordHash(false, iterations, new byte[SALT_BYTES], new byte[HASH_BYTES]);
    }

    /**
     * Parses the text form.
     *
     * @throws IllegalArgumentException if it is malformed; the message does not quote it
     */
    public static PasswordHash parse(String text) {
        Matcher artemis = OF_ARTEMIS.matcher(text);
        boolean ofArtemis = artemis.matches();
        String[] parts = ofArtemis
                ? new String[] {SCHEME, artemis.group(1), artemis.group(2), artemis.group(3)}
                : text.split("\\$", -1);
        Function<String, byte[]> decoder = ofArtemis ? HexFormat.of()::parseHex : Base64.getDecoder()::decode;
        if (parts.length != 4 || !parts[0].equals(SCHEME)) {
            throw new IllegalArgumentException("invalid password hash: expected " + SCHEME + "$ITERATIONS$SALT$HASH");
        }
        int iterations;
        byte[] salt;
        byte[] hash;
        try {
            iterations = Integer.parseInt(parts[1]);
            salt = decoder.apply(parts[2]);
            hash = decoder.apply(parts[3]);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "invalid password hash: iterations must be a number, salt and hash Base64", e);
        }
        if (iterations < 1 || iterations > MAX_ITERATIONS || salt.length < 8 || hash.length < 16) {
            throw new IllegalArgumentException("invalid password hash: expected 1 to " + MAX_ITERATIONS
                    + " iterations, at least 8 bytes of salt and at least 16 of hash");
        }
        return new PasswordHash(ofArtemis, iterations, salt, hash);
    }

    /** Whether a text is a valid hash in Artemis's form, and not a password that is only masked. */
    public static boolean isOfArtemis(String text) {
        try {
            return parse(text).ofArtemis;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** False for the hash of a generated password. */
    boolean isStretched() {
        return iterations > 1;
    }

    boolean isMuchFasterThan(PasswordHash other) {
        return 2L * iterations <= other.iterations;
    }

    /** Checks a password; takes as long as hashing it, whether or not it matches. */
    public boolean matches(String password) {
        return MessageDigest.isEqual(hash, derive(ofArtemis, password, salt, iterations, hash.length));
    }

    private static byte[] derive(boolean ofArtemis, String password, byte[] salt, int iterations, int bytes) {
        PBEKeySpec spec = new PBEKeySpec(password.toCharArray(), salt, iterations, 8 * bytes);
        try {
            return SecretKeyFactory.getInstance(ofArtemis ? "PBKDF2WithHmacSHA1" : "PBKDF2WithHmacSHA512")
                    .generateSecret(spec)
                    .getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("PBKDF2 is not available", e);
        } finally {
            spec.clearPassword();
        }
    }

    /** The text for the file. */
    public String toText() {
        if (ofArtemis) {
            HexFormat hex = HexFormat.of().withUpperCase();
            return "ENC(" + iterations + ':' + hex.formatHex(salt) + ':' + hex.formatHex(hash) + ')';
        }
        Base64.Encoder base64 = Base64.getEncoder();
        return SCHEME + '$' + iterations + '$' + base64.encodeToString(salt) + '$' + base64.encodeToString(hash);
    }

    /** Omits the salt and the hash. */
    @Override
    public String toString() {
        return (ofArtemis ? "pbkdf2-sha1" : SCHEME) + '$' + iterations;
    }
}

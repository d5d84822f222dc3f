package io.corduroy.server.login;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A user's passwords. As text: {@code [disabled] HASH [SCRAM] [old HASH [SCRAM]]}.
 *
 * @param old the password that also works during a rotation
 */
public record Account(boolean disabled, Secret current, Optional<Secret> old) {
    private static final String DISABLED = "disabled";
    private static final String OLD = "old";
    private static final int GENERATED_BYTES = 24;

    /** What verifies one password. */
    public record Secret(PasswordHash hash, Optional<ScramKeys> scram) {
        /** Tells a user's passwords apart, and reveals nothing of them. Never 0. */
        public long id() {
            byte[] digest = ScramAlgorithm.SHA_256.hash(toText().getBytes(StandardCharsets.UTF_8));
            return ByteBuffer.wrap(digest).getLong() | 1;
        }

        private String toText() {
            return hash.toText() + scram.map(keys -> " " + keys.toText()).orElse("");
        }

        private static Secret take(ArrayDeque<String> words) {
            PasswordHash hash = PasswordHash.parse(words.isEmpty() ? "" : words.remove());
            boolean hasKeys = !words.isEmpty() && !words.element().equals(OLD);
            return new Secret(hash, hasKeys ? Optional.of(ScramKeys.parse(words.remove())) : Optional.empty());
        }
    }

    /** A password of 192 random bits. Nobody can guess it, so its hash needs no stretching. */
    public static String generatePassword(SecureRandom random) {
        byte[] bytes = new byte[GENERATED_BYTES];
        random.nextBytes(bytes);
        return "g" + Base64.getUrlEncoder().encodeToString(bytes); // a leading dash would look like an option
    }

    public static Account of(Secret secret) {
        return new Account(false, secret, Optional.empty());
    }

    /**
     * Parses the text form.
     *
     * @throws IllegalArgumentException if it is malformed; the message does not quote it
     */
    public static Account parse(String text) {
        ArrayDeque<String> words = new ArrayDeque<>(List.of(text.strip().split("\\s+", 8)));
        boolean disabled = words.element().equals(DISABLED);
        if (disabled) {
            words.remove();
        }
        Secret current = Secret.take(words);
        Optional<Secret> old = Optional.empty();
        if (OLD.equals(words.peek())) {
            words.remove();
            old = Optional.of(Secret.take(words));
        }
        if (!words.isEmpty()) {
            throw new IllegalArgumentException("invalid user: expected [disabled] HASH [SCRAM] [old HASH [SCRAM]]");
        }
        return new Account(disabled, current, old);
    }

    public String toText() {
        return (disabled ? DISABLED + " " : "")
                + current.toText()
                + old.map(secret -> " " + OLD + " " + secret.toText()).orElse("");
    }

    /** The current one first. */
    List<Secret> secrets() {
        return Stream.concat(Stream.of(current), old.stream()).toList();
    }

    /**
     * With a new password.
     *
     * @throws IllegalArgumentException if the present one is to be kept, and so would displace an older one that is in use
     */
    public Account withPassword(Secret secret, boolean keepsOld) {
        if (keepsOld && old.isPresent()) {
            throw new IllegalArgumentException(
                    "the user has two passwords already; end that rotation with \"corduroy user drop-old\"");
        }
        return new Account(disabled, secret, keepsOld ? Optional.of(current) : Optional.empty());
    }

    /**
     * Without the old password.
     *
     * @throws IllegalArgumentException if there is none
     */
    public Account withoutOld() {
        if (old.isEmpty()) {
            throw new IllegalArgumentException("the user has only one password, so nothing was changed");
        }
        return new Account(disabled, current, Optional.empty());
    }

    public Account withDisabled(boolean value) {
        return new Account(value, current, old);
    }
}

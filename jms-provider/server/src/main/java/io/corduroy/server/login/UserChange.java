package io.corduroy.server.login;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.server.login.Account.Secret;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of a {@code user} command, for a file or for the cluster.
 *
 * @param account empty if the user is removed
 * @param generated the new password, if the command has made one
 */
public record UserChange(Optional<Account> account, String generated) {
    private static final int MAX_PASSWORD_CHARS = 4_096;
    private static final int MAX_HASH_CHARS = 2_048;

    /**
     * Carries out a request, which may take a slow hash.
     *
     * @param seed has the seed for the SCRAM keys of a user who has none
     * @throws IllegalArgumentException if the request does not fit the account, or is invalid
     */
    public static UserChange of(AdminRequest request, Optional<Account> before, ScramKeys seed, SecureRandom random) {
        String name = request.required(AdminArgument.USER);
        if (request.verb() == AdminVerb.USER_ADD) {
            Users.requireName(name);
            require(
                    before.isEmpty(),
                    "user \"" + name + "\" already exists; \"corduroy user password\" changes the password");
            return withPassword(request, before, seed, random);
        }
        Account account = before.orElseThrow(() -> new IllegalArgumentException("there is no user \"" + name + "\""));
        return switch (request.verb()) {
            case USER_PASSWORD -> withPassword(request, before, seed, random);
            case USER_DROP_OLD -> new UserChange(Optional.of(account.withoutOld()), "");
            case USER_DISABLE -> new UserChange(Optional.of(account.withDisabled(true)), "");
            case USER_ENABLE -> new UserChange(Optional.of(account.withDisabled(false)), "");
            case USER_REMOVE -> new UserChange(Optional.empty(), "");
            default -> throw new IllegalStateException(request.verb() + " changes no user");
        };
    }

    private static UserChange withPassword(
            AdminRequest request, Optional<Account> before, ScramKeys seed, SecureRandom random) {
        Optional<String> given = request.text(AdminArgument.PASSWORD);
        Optional<String> hash = request.text(AdminArgument.HASH);
        boolean generates = request.flag(AdminArgument.GENERATE);
        require(
                Stream.of(given.isPresent(), hash.isPresent(), generates)
                                .filter(is -> is)
                                .count()
                        == 1,
                "give either a password or \"generate\"" + (before.isEmpty() ? " or a hash" : ""));
        if (hash.isPresent()) {
            require(hash.get().length() <= MAX_HASH_CHARS, "the hash is longer than " + MAX_HASH_CHARS + " characters");
            require(!request.flag(AdminArgument.SCRAM), "SCRAM keys cannot be derived from a hash; give the password");
            return new UserChange(Optional.of(Account.parse(hash.get())), "");
        }
        String password = given.orElseGet(() -> Account.generatePassword(random));
        require(!password.isEmpty(), "the password is empty");
        require(
                password.length() <= MAX_PASSWORD_CHARS,
                "the password is longer than " + MAX_PASSWORD_CHARS + " characters");

        // Both passwords of a rotation need one salt, which a SCRAM client gets before it shows which it has.
        Optional<ScramKeys> own = before.flatMap(account -> account.current().scram());
        boolean scram = request.text(AdminArgument.SCRAM).map(Boolean::valueOf).orElse(own.isPresent());
        Secret secret = new Secret(
                PasswordHash.of(password, generates ? 1 : PasswordHash.ITERATIONS, random),
                scram
                        ? Optional.of(own.orElse(seed).derive(request.required(AdminArgument.USER), password))
                        : Optional.empty());
        Account after = before.map(account -> account.withPassword(secret, request.flag(AdminArgument.KEEP_OLD)))
                .orElse(Account.of(secret));
        return new UserChange(Optional.of(after), generates ? password : "");
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    /** Without the password. */
    @Override
    public String toString() {
        return "UserChange";
    }
}

package io.corduroy.server.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.server.login.Authenticator.Login;
import io.corduroy.server.login.Authenticator.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ScramLoginsTest {

    private static final ScramAlgorithm SHA = ScramAlgorithm.SHA_256;
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final PasswordHash HASH = PasswordHash.of("secret", 1, RANDOM);
    private static final Users ADA = Users.none().withScram("ada", HASH, "secret", RANDOM);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    private FileAuthenticator open(Users users) throws IOException {
        users.write(directory.resolve("users"));
        return FileAuthenticator.open(directory.resolve("users"), false);
    }

    private static ScramKeys keysOf(Authenticator users, String name) {
        return users.scram()
                .orElseThrow()
                .keysOf(name)
                .toCompletableFuture()
                .join()
                .orElseThrow();
    }

    private static byte[] clientKey(Authenticator users) {
        ScramKeys keys = keysOf(users, "ada");
        return SHA.hmac(
                SHA.saltedPassword("secret", keys.salt("ada", SHA), keys.iterations()), "Client Key".getBytes(UTF_8));
    }

    private static Verdict verify(Authenticator users, byte[] key) {
        return users.scram()
                .orElseThrow()
                .verify(new Login("ada", "", "host:1"), SHA, key)
                .toCompletableFuture()
                .join()
                .verdict();
    }

    @Test
    void theSaltDoesNotTellWhetherAUserExists() throws IOException {
        ScramKeys unknown = keysOf(open(ADA), "bob");

        ScramKeys known =
                keysOf(open(ADA.withScram("bob", HASH, "other", RANDOM).without("ada")), "bob");

        assertThat(unknown.salt("bob", SHA)).isEqualTo(known.salt("bob", SHA)).isNotEqualTo(known.salt("eve", SHA));
        assertThat(unknown.iterations()).isEqualTo(known.iterations());
    }

    @Test
    void aClientKeyIsNoPassword() throws IOException {
        FileAuthenticator users = open(ADA);
        byte[] key = clientKey(users);
        assertThat(verify(users, key)).isEqualTo(Verdict.ACCEPTED);

        Login login = new Login("ada", Base64.getEncoder().encodeToString(key), "host:1");

        assertThat(users.authenticate(login).toCompletableFuture().join()).isEqualTo(Verdict.REJECTED);
    }

    @Test
    void aNewPasswordEndsTheOldKeys() throws IOException {
        FileAuthenticator users = open(ADA);
        byte[] key = clientKey(users);
        assertThat(verify(users, key)).isEqualTo(Verdict.ACCEPTED);

        ADA.with("ada", HASH).write(directory.resolve("users"));

        assertThat(verify(users, key)).isEqualTo(Verdict.REJECTED);
    }

    @Test
    void oneHostCannotGuessFasterThanPasswordsAreHashed() throws IOException {
        ScramLogins users = open(ADA.withScram("ada", PasswordHash.of("secret", 3_000, RANDOM), "secret", RANDOM))
                .scram()
                .orElseThrow();

        var guesses = IntStream.range(0, 900)
                .mapToObj(i -> users.verify(
                                new Login("ada", "", "host:" + i),
                                SHA,
                                SHA.hash(String.valueOf(i).getBytes(UTF_8)))
                        .toCompletableFuture())
                .toList();

        assertThat(guesses).extracting(guess -> guess.join().verdict()).containsOnly(Verdict.REJECTED, Verdict.BUSY);
    }

    @Test
    void readsTheKeysOfAStoredFile() throws IOException {
        Path file = Files.writeString(
                directory.resolve("users"),
                "ada:" + HASH.toText() + " scram$4096$AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=$"
                        + "1kMrb/u//Q8XstPfJVAoe4C6tc77PNe5j/q4ZfijWkg/9mftNrO1pQ7H0VulpG77XPf8CEGMwnNmT9nueRiS+L"
                        + "o7nC/W40EOR65P449U8QUeoa53wY+3g13t9e0AuT8iTnWPonMs3df/T8e0P0125YlPB0eR0hoq1rtSCErX1UA1"
                        + "JxhQqvr6ODYcBtgRdGWYWIaoVX91l+zm0noUiQuvi+LS1vD/i1BhkQOAwaWoZ8ctvJFfvCCnlNGJilmWuLCb\n");
        FileAuthenticator users = FileAuthenticator.open(file, false);

        assertThat(verify(users, clientKey(users))).isEqualTo(Verdict.ACCEPTED);
    }

    @Test
    void namesTheLineOfMalformedKeysWithoutQuotingThem() throws IOException {
        for (String keys : List.of("marker", "scram$4096$marker$marker", "scram$1$$", "scram$4096$!$marker")) {
            Path file = Files.writeString(directory.resolve("users"), "ada:" + HASH.toText() + " " + keys);

            assertThatThrownBy(() -> Users.read(file))
                    .hasMessageContaining("line 1")
                    .hasMessageNotContaining("marker");
        }
    }
}

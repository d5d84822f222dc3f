package io.corduroy.server.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.server.login.Authenticator.Login;
import io.corduroy.server.login.Authenticator.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class FileAuthenticatorTest {

    private static final SecureRandom RANDOM = new SecureRandom();

    private static final Users ALICE = Users.none().with("alice", PasswordHash.of("wonder", 10, RANDOM));

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private Path file;

    @SuppressWarnings("NullAway.Init")
    private FileAuthenticator authenticator;

    @BeforeEach
    void setUp() throws IOException {
        file = directory.resolve("users");
        ALICE.write(file);
        authenticator = FileAuthenticator.open(file, false);
    }

    private Verdict verdict(String user, String password) throws Exception {
        return authenticator
                .authenticate(new Login(user, password, "here"))
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
    }

    @Test
    void acceptsTheRightPassword() throws Exception {
        assertThat(verdict("alice", "wonder")).isEqualTo(Verdict.ACCEPTED);
        assertThat(verdict("alice", "wonder")).isEqualTo(Verdict.ACCEPTED); // known by now
        assertThat(verdict("alice", "Wonder")).isEqualTo(Verdict.REJECTED);
        assertThat(verdict("alice", "")).isEqualTo(Verdict.REJECTED);
        assertThat(verdict("bob", "wonder")).isEqualTo(Verdict.REJECTED);
    }

    @Test
    void anUnknownUserCostsAsManyRoundsAsTheSlowestOfTheFile() {
        assertThat(ALICE.hashDecoy()).hasToString("pbkdf2-sha512$10");
        assertThat(ALICE.with("bob", PasswordHash.of("builder", 25, RANDOM)).hashDecoy())
                .hasToString("pbkdf2-sha512$25");
    }

    @Test
    void rejectsAnonymousClientsByDefault() throws Exception {
        assertThat(verdict("", "")).isEqualTo(Verdict.REJECTED);

        authenticator = FileAuthenticator.open(file, true);

        assertThat(verdict("", "")).isEqualTo(Verdict.ACCEPTED);
        assertThat(verdict("bob", "")).isEqualTo(Verdict.REJECTED);
    }

    @Test
    void noticesThatTheFileHasChanged() throws Exception {
        assertThat(verdict("alice", "wonder")).isEqualTo(Verdict.ACCEPTED);

        ALICE.with("alice", PasswordHash.of("land", 10, RANDOM))
                .with("bob", PasswordHash.of("builder", 10, RANDOM))
                .write(file);

        assertThat(verdict("alice", "wonder")).isEqualTo(Verdict.REJECTED);
        assertThat(verdict("alice", "land")).isEqualTo(Verdict.ACCEPTED);
        assertThat(verdict("bob", "builder")).isEqualTo(Verdict.ACCEPTED);
    }

    @Test
    void goesOnWithWhatItKnowsWhenTheFileIsSpoiled() throws Exception {
        Files.writeString(file, "garbage\n");

        assertThat(verdict("alice", "wonder")).isEqualTo(Verdict.ACCEPTED);
        Files.delete(file);
        assertThat(verdict("alice", "wonder")).isEqualTo(Verdict.ACCEPTED);
        ALICE.without("alice").write(file);
        assertThat(verdict("alice", "wonder")).isEqualTo(Verdict.REJECTED);
    }

    @Test
    void respondsToConcurrentRequests() {
        List<CompletableFuture<Verdict>> responses = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            Login login = new Login("alice", i % 2 == 0 ? "wonder" : "wrong", "here:" + i);
            responses.add(authenticator.authenticate(login).toCompletableFuture());
        }

        for (int i = 0; i < responses.size(); i++) {
            assertThat(responses.get(i))
                    .succeedsWithin(60, TimeUnit.SECONDS)
                    .isEqualTo(i % 2 == 0 ? Verdict.ACCEPTED : Verdict.REJECTED);
        }
    }

    @Test
    void guessingFromOneAddressDelaysNoOther() throws Exception {
        Users.none().with("alice", PasswordHash.of("wonder", 2_000, RANDOM)).write(file);
        List<CompletableFuture<Verdict>> guesses = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            guesses.add(authenticator
                    .authenticate(new Login("alice", "guess" + i, "10.0.0.1:" + i))
                    .toCompletableFuture());
        }

        CompletableFuture<Boolean> overtakes = authenticator
                .authenticate(new Login("alice", "wonder", "here"))
                .thenApply(verdict ->
                        verdict == Verdict.ACCEPTED && guesses.stream().anyMatch(guess -> !guess.isDone()))
                .toCompletableFuture();

        assertThat(overtakes.get()).isTrue();
        assertThat(guesses).map(CompletableFuture::join).containsOnly(Verdict.REJECTED, Verdict.BUSY);
    }

    @Test
    void eachPasswordIsHashedOnceWhileItsUserIsUnchanged() throws Exception {
        for (int i = 0; i < 2; i++) {
            assertThat(verdict("alice", "wonder")).isEqualTo(Verdict.ACCEPTED);
            assertThat(verdict("alice", "outdated")).isEqualTo(Verdict.REJECTED);
            ALICE.with("newcomer" + i, PasswordHash.of("new", 10, RANDOM)).write(file);
        }

        assertThat(authenticator.hashCount()).isEqualTo(2);
    }

    @Test
    void manyUsersOfOneAddressAllGetTheirTurn() {
        List<CompletableFuture<Verdict>> responses = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            responses.add(authenticator
                    .authenticate(new Login("u" + i, "secret", "10.0.0.1:" + i))
                    .toCompletableFuture());
        }

        assertThat(responses).map(CompletableFuture::join).containsOnly(Verdict.REJECTED);
    }

    @Test
    void acceptsAHashOfArtemis() throws Exception {
        Files.writeString(
                file,
                "app:ENC(1024:64A809F6D1A4A90ECCFB01E3F5DE357B30E4A26B6F5870609E13F9584E7CA90D:E5280ECEF834B797052F22BC2240BF57DCA5CC9B08721CC86643578717150230680E15E7BFF5ED06A5BD9E4AD12439B8D6349D79663875AC1C2ECFD07EFE3ADF)\n");
        Users.read(file).write(file);

        assertThat(verdict("app", "secret")).isEqualTo(Verdict.ACCEPTED);
        assertThat(verdict("app", "Secret")).isEqualTo(Verdict.REJECTED);
    }

    @Test
    void aFileThatIsBeingRewrittenEndsNoConnection() throws Exception {
        UserDirectory users = authenticator.directory().orElseThrow();
        Optional<PasswordProof> grant = Optional.of(new PasswordProof(1, 0));
        Files.writeString(file, "");
        assertThat(List.of(users.poll(), users.poll(), users.poll())).allMatch(Set::isEmpty);
        Files.writeString(file, "# the first line\n");
        assertThat(users.poll()).isEmpty();
        assertThat(users.endOf("alice", "c", grant)).isEmpty();

        assertThat(users.poll()).containsExactly("alice");
        assertThat(users.endOf("alice", "c", grant)).isPresent();
    }

    @Test
    void aLogInThatComesAfterTheFileHasChangedIsNotRespondedWithTheOneBefore() throws Exception {
        Users.none()
                .with("alice", PasswordHash.of("wonder", PasswordHash.ITERATIONS, RANDOM))
                .write(file);
        CompletableFuture<Verdict> before =
                authenticator.authenticate(new Login("alice", "wonder", "here")).toCompletableFuture();
        CompletableFuture<Verdict> early =
                authenticator.authenticate(new Login("alice", "land", "here")).toCompletableFuture();
        assertThat(before).succeedsWithin(60, TimeUnit.SECONDS).isEqualTo(Verdict.ACCEPTED);

        ALICE.with("alice", PasswordHash.of("land", 10, RANDOM)).write(file); // while the early one is being checked

        assertThat(verdict("alice", "land")).isEqualTo(Verdict.ACCEPTED);
        assertThat(early).succeedsWithin(60, TimeUnit.SECONDS).isEqualTo(Verdict.REJECTED);
    }

    @Test
    void aNameBeginsNoLineOfItsOwnInALog() {
        assertThat(new Login("eve\nroot", "secret", "[::1]:7")).hasToString("eve?root from [::1]:7");
        assertThat(new Login("x".repeat(1000), "secret", "here").toString()).hasSizeLessThan(100);
        assertThat(new Login("eve", "secret", "[::1]:7").host()).isEqualTo("[::1]");
    }

    @Test
    void aFileThatIsNotThereIsSaidAtOnceWithWhatToDo() {
        assertThatThrownBy(() -> FileAuthenticator.open(directory.resolve("none"), false))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("corduroy user add NAME --users ");
    }
}

package io.corduroy.server.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.access.LoginTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoginProofTest {
    private static final PasswordProof GRANT = new PasswordProof(7, 100);

    private final LoginTable table = table("key", Map.of());
    private final String proof = LoginProof.issue(table, "ada", "c1", GRANT, 1_000);

    private static LoginTable table(String key, Map<String, Long> revoked) {
        return new LoginTable(new TreeMap<>(), key, new TreeMap<>(revoked));
    }

    @Test
    void servesOnlyItsUserConnectionAndCluster() {
        assertThat(LoginProof.verify(table, "ada", "c1", proof, 1_000)).contains(GRANT);
        assertThat(LoginProof.verify(table, "eve", "c1", proof, 1_000)).isEmpty();
        assertThat(LoginProof.verify(table, "ada", "c2", proof, 1_000)).isEmpty();
        assertThat(LoginProof.verify(table("other", Map.of()), "ada", "c1", proof, 1_000))
                .isEmpty();
        assertThat(LoginProof.verify(LoginTable.NONE, "ada", "c1", proof, 1_000))
                .isEmpty();
    }

    @Test
    void expires() {
        assertThat(LoginProof.verify(table, "ada", "c1", proof, 999 + LoginTable.PROOF_LIFE_MS))
                .isPresent();
        assertThat(LoginProof.verify(table, "ada", "c1", proof, 1_000 + LoginTable.PROOF_LIFE_MS))
                .isEmpty();
    }

    @Test
    void endsWithALaterRevocationOfItsUserOrConnection() {
        for (String subject : List.of("user:ada", "connection:c1")) {
            assertThat(LoginProof.verify(table("key", Map.of(subject, 101L)), "ada", "c1", proof, 1_000))
                    .isEmpty();
            assertThat(LoginProof.verify(table("key", Map.of(subject, 100L)), "ada", "c1", proof, 1_000))
                    .isPresent();
        }
    }

    @Test
    void aClockThatWasAheadAtTheLoginDoesNotProtectIt(@TempDir Path directory) throws IOException {
        UserDirectory users = new UserDirectory(new UsersFile(Files.createFile(directory.resolve("users"))));
        users.join(new StoredLogins() {
            @Override
            public AccessPolicy policy() {
                return new AccessPolicy(100, false, List.of(), table);
            }
        });

        String issued = users.proofOf("ada", "c1", new PasswordProof(7, 5_000)).orElseThrow();

        assertThat(LoginProof.verify(table, "ada", "c1", issued, 1_000)).isPresent();
        assertThat(LoginProof.verify(table("key", Map.of("user:ada", 101L)), "ada", "c1", issued, 1_000))
                .isEmpty();
    }

    @Test
    void everyByteCounts() {
        for (int i = 0; i < Base64.getDecoder().decode(proof).length; i++) {
            byte[] bytes = Base64.getDecoder().decode(proof);
            bytes[i] ^= 1;
            assertThat(LoginProof.verify(table, "ada", "c1", Base64.getEncoder().encodeToString(bytes), 1_000))
                    .isEmpty();
        }
        for (String malformed : List.of("", "?", "AAAA", proof.substring(4))) {
            assertThat(LoginProof.verify(table, "ada", "c1", malformed, 1_000)).isEmpty();
        }
    }
}

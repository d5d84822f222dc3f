package io.corduroy.server.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsersFileTest {
    private static final PasswordHash HASH = PasswordHash.of("secret", 1, new SecureRandom());

    @Test
    void aRemovalTakesEffectWhileAScriptKeepsAddingUsers(@TempDir Path directory) throws IOException {
        Path path = directory.resolve("users");
        Users.none().with("leaves", HASH).write(path);
        UsersFile file = new UsersFile(path);

        List<String> gone = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            Users.read(path).without("leaves").with("new" + i, HASH).write(path);
            gone.addAll(file.poll());
        }

        assertThat(gone).containsExactly("leaves");
        assertThat(file.keeps("leaves")).isFalse();
    }

    @Test
    void aUserWhoWasThereOnlyBrieflyIsReportedSoThatTheProofsEnd(@TempDir Path directory) throws IOException {
        Path path = directory.resolve("users");
        Users before = Users.none().with("stays", HASH);
        before.write(path);
        UsersFile file = new UsersFile(path);

        before.with("brief", HASH).write(path);
        file.reload(); // as for a login
        before.write(path);

        assertThat(file.poll()).isEmpty();
        assertThat(file.poll()).containsExactly("brief");
        assertThat(file.keeps("stays")).isTrue();
    }
}

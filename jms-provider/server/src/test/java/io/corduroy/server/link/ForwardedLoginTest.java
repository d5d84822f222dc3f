package io.corduroy.server.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.server.login.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForwardedLoginTest {
    @Test
    void keepsTheFormatOfLevelFour() throws IOException {
        ForwardedLogin login = new ForwardedLogin(
                77, 2, "openwire", "192.0.2.7:4711", 60_000, new Identity("zoë", Set.of("staff", "a:b")));
        String golden = Files.readString(Path.of("src/test/resources/golden/forwarded-login-level-4.txt"))
                .strip();

        assertThat(login.encode()).isEqualTo(golden);
        assertThat(ForwardedLogin.decode(golden)).contains(login);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "password", "-3:", "2147483647:x", "1:11:21:p0:1:0", "1:11:21:p0:2:-10:", "1:11:21:<0:1:00:"
            })
    void rejectsMalformedText(String text) {
        assertThat(ForwardedLogin.decode(text)).isEmpty();
    }
}

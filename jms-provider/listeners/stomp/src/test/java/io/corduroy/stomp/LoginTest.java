package io.corduroy.stomp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.StompClient;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class LoginTest extends StompFixture {
    private static final String PASSWORD = "a:b\\c\\\\n\\r";

    LoginTest() throws IOException {
        super(Map.of("login.users", users().toString(), "login.superusers", "root"));
    }

    private static Path users() throws IOException {
        Path file = Path.of("target", "users");
        SecureRandom random = new SecureRandom();
        Users.none()
                .with("root", PasswordHash.of("root", 1_000, random))
                .with("ada", PasswordHash.of(PASSWORD, 1_000, random))
                .write(file);
        return file;
    }

    @ParameterizedTest
    @ValueSource(strings = {"CONNECT", "STOMP"})
    void aPasswordMayBeLiteralOrEscapedForClassic(String command) throws IOException {
        String escaped = PASSWORD.replace("\\", "\\\\").replace(":", "\\c");
        List<String> responses = new ArrayList<>();
        for (String password : List.of(PASSWORD, escaped, escaped + "x", "")) {
            StompClient client = raw();
            client.writeRaw((command + "\naccept-version:1.2\nlogin:ada\npasscode:" + password
                            + "\n\n\0DISCONNECT\nreceipt:1\n\n\0")
                    .getBytes(UTF_8));
            client.readToEnd().forEach(frame -> responses.add(frame.command()));
        }
        assertThat(responses).containsExactly("CONNECTED", "RECEIPT", "CONNECTED", "RECEIPT", "ERROR", "ERROR");
    }

    @Test
    void nothingPrecedesTheLogin() throws IOException {
        StompClient client = raw();
        client.write("SEND", "destination:" + queue);
        assertEndsWithError(client, "before CONNECT");
    }

    @Test
    void aForbiddenSendWithoutReceiptIsReported() throws Exception {
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", name));
        administer(AdminVerb.ACL_GRANT, Map.of("principal", "user:root", "rights", "admin"));
        administer(AdminVerb.ACL_GRANT, Map.of("principal", "user:ada", "rights", "consume", "on", name));
        administer(AdminVerb.ACL_ENABLE, Map.of());
        for (String version : List.of("1.0", "1.1", "1.2")) {
            StompClient client = raw().connect(version, "login:ada", "passcode:" + PASSWORD);
            client.write("SEND", "destination:" + queue);
            assertEndsWithError(client, "send");
        }
    }
}

package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.server.Node;
import io.corduroy.server.login.Users;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A mirror without login settings does not serve the data of a source that stores users. */
@Tag("slow")
class MirroredUsersTest extends MirrorFixture {
    @Test
    void neitherASwitchNorAPromotionOpensTheData() throws IOException {
        Path users = directory.resolve("users");
        Users.none().with("admin", UserNodes.cheapHash("admin")).write(users);
        Node source = serve("source", "login.users=" + users, "login.anonymous=true");
        assertThat(CommandRun.of("user", "add", "shop", "--generate", "--url", url)
                        .status())
                .isZero();
        Running mirror = new Running().awaitCut().awaitCut();

        assertThat(mirror("switch").err()).contains("the source was not fenced", "login.users");
        send("orders", "the source still serves");

        source.close();
        mirror.close();
        assertThat(mirror("promote").status()).isZero();
        assertThatThrownBy(() -> serve("mirror")).hasMessageContaining("login.ignore-stored-users");
    }
}

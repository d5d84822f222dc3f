package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.ra.outbound.CorduroyManagedConnectionFactory;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.security.PasswordCredential;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Set;
import javax.security.auth.Subject;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** WildFly recovers a pool with the credentials in {@code ironjacamar.xml}. */
@Tag("slow")
class RecoveryLoginTest {

    @ParameterizedTest
    @CsvSource({"orders,?user=orders&password=orders", "recovery,''"})
    void recoversAsTheUserThatTheBrokerKnows(String user, String options, @TempDir Path folder) throws Exception {
        Path users = folder.resolve("users");
        Users.none()
                .with(user, PasswordHash.of(user, 1_000, new SecureRandom()))
                .write(users);
        try (Node node = Node.start(NodeConfig.defaults()
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment("login.users=" + users))) {
            CorduroyManagedConnectionFactory configuration = new CorduroyManagedConnectionFactory();
            configuration.setUrl(node.listen() + options);
            PasswordCredential credential = new PasswordCredential("recovery", "recovery".toCharArray());
            credential.setManagedConnectionFactory(configuration);

            ManagedConnection connection = configuration.createManagedConnection(
                    new Subject(false, Set.of(), Set.of(), Set.of(credential)), null);

            assertThat(connection.getXAResource().recover(XAResource.TMSTARTRSCAN))
                    .isEmpty();
            connection.destroy();
        }
    }
}

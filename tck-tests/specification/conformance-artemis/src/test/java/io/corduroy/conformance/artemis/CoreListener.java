package io.corduroy.conformance.artemis;

import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A node of Corduroy that keeps the port of its Core listener. */
final class CoreListener implements CoreBroker {

    private final String address = "127.0.0.1:" + LocalPorts.reserve();
    private final Path users = Files.createTempFile("conformance", ".users");
    private final Optional<Path> directory;
    private @Nullable Node node;

    /** Without a directory it keeps nothing. */
    CoreListener(Optional<Path> directory) throws IOException {
        this.directory = directory;
        Users.none()
                .with(USER, PasswordHash.of(PASSWORD, 1, new SecureRandom()))
                .write(users);
        start();
    }

    @Override
    public String url() {
        return "tcp://" + address;
    }

    @Override
    public void start() throws IOException {
        NodeConfig config = NodeConfig.defaults()
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment("artemis.address=" + address)
                .withAssignment("login.users=" + users)
                .withAssignment("login.anonymous=true");
        node = Node.start(directory
                .map(path -> config.withAssignment("node.data=" + path))
                .orElse(config));
        node.listen();
    }

    @Override
    public void stop() {
        if (node != null) {
            node.close();
            node = null;
        }
    }

    @Override
    public void close() {
        stop();
        try {
            Files.deleteIfExists(users);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

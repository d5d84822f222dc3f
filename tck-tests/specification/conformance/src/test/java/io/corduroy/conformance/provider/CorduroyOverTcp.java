package io.corduroy.conformance.provider;

import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** Corduroy as a server that is reached over TCP. */
public class CorduroyOverTcp extends CorduroyUnderTest {

    private final Node node;
    private final String url;

    /** Starts it on a free port of the loopback interface. */
    @SuppressWarnings("this-escape") // it reads only the constant user name and password
    public CorduroyOverTcp() throws IOException {
        this(Map.of("node.id", "2")); // differs from the embedded node's ID, so that both can register MBeans
    }

    CorduroyOverTcp(Map<String, String> settings) throws IOException {
        NodeConfig config = config().with("listen.address", "127.0.0.1:0", "test");
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            config = config.with(setting.getKey(), setting.getValue(), "test");
        }
        node = Node.start(config);
        url = node.listen();
    }

    @Override
    String url() {
        return url;
    }

    @Override
    public RestartableBroker startRestartable(Path directory) throws IOException {
        return new RestartableCorduroy(directory);
    }

    @Override
    public void close() {
        node.close();
        super.close();
    }

    @Override
    public String toString() {
        return "TCP";
    }
}

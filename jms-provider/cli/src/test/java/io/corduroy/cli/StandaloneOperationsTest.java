package io.corduroy.cli;

import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class StandaloneOperationsTest extends OperationsContract {
    private static Node node;
    private static String url;

    @BeforeAll
    static void start() throws IOException {
        node = Node.start(
                NodeConfig.defaults().withAssignment("node.partitions=3").withAssignment("listen.address=127.0.0.1:0"));
        url = node.listen();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Override
    List<String> urls() {
        return List.of(url);
    }
}

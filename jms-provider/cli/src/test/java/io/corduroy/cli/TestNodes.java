package io.corduroy.cli;

import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import java.io.IOException;

/** Starts nodes in this process from settings of the form {@code NAME=VALUE}. */
public final class TestNodes {
    private TestNodes() {}

    /** Returns a node that accepts clients. */
    public static Node start(String... settings) throws IOException {
        return listening(Node.start(config(NodeConfig.defaults(), settings)));
    }

    static Node listening(Node node) throws IOException {
        node.listen();
        return node;
    }

    static NodeConfig config(NodeConfig base, String... settings) {
        NodeConfig config = base;
        for (String setting : settings) {
            config = config.withAssignment(setting);
        }
        return config;
    }
}

package io.corduroy.server;

import io.corduroy.log.storage.Storage;
import io.corduroy.replication.Release;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.Authenticator;
import java.io.IOException;
import java.util.function.LongSupplier;

/** Starts a node whose partitions read a test's clock. */
public final class ClockedNode {
    private ClockedNode() {}

    public static Node start(NodeConfig config, Storage storage, LongSupplier clockMs) throws IOException {
        return Node.start(config, Authenticator.ANYBODY, storage, Release.present("test"), clockMs);
    }
}

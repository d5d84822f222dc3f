package io.corduroy.server.cluster;

import java.io.IOException;

/** The node stopped because the cluster does not accept it. Its disk has not failed. */
public final class NodeExcludedException extends IOException {
    private static final long serialVersionUID = 1L;

    NodeExcludedException(String reason) {
        super(reason);
    }
}

package io.corduroy.faults.outage;

import io.corduroy.harness.TcpProxy;

/** How a broker becomes unreachable. */
enum Outage {
    /** Connections are closed, and so are new ones. */
    CLOSED,
    /** Connections stay open and carry nothing. */
    SILENT;

    /** It lasts until {@link TcpProxy#release}. */
    void begin(TcpProxy proxy) {
        if (this == CLOSED) {
            proxy.refuse();
        } else {
            proxy.hold();
        }
    }
}

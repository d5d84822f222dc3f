package io.corduroy.faults.outage;

/** How a broker becomes unreachable. */
enum Outage {
    /** Connections are closed, and so are new ones. */
    CLOSED,
    /** Connections stay open and carry nothing. */
    SILENT
}

package io.corduroy.faults.cluster;

/** What can happen to a node. */
enum Fault {
    KILLED("killed with −9", 2_000, 4_000, 2_000),
    RESTARTED("killed with −9 and started at once", 0, 1, 2_000),
    ALL_KILLED("killed with −9 and started at once, as were all others", 0, 1, 0),
    STOPPED("stopped (SIGSTOP) and resumed", 3_000, 8_000, 5_000),
    /** Some clients are on its side and reach no other node. */
    SPLIT("cut off from all nodes and from half of the clients", 3_000, 8_000, 5_500),
    ISOLATED("cut off from the other nodes, not from clients", 3_000, 8_000, 5_500),
    MUTE("not heard by the other nodes, which it hears", 3_000, 8_000, 5_500),
    DEAF("heard by the other nodes, which it does not hear", 3_000, 8_000, 5_500),
    SLOW("on a network that is late by up to 200 ms", 2_000, 4_000, 5_500),
    LOSSY("on a network that loses a tenth of all packets", 2_000, 4_000, 5_500),
    /** Long enough to need more than was prepared. */
    DISK_FULL("on a full disk", 5_000, 8_000, 0),
    DISK_FAILED("on a disk that fails", 2_000, 4_000, 5_500);

    /** What is said of the node. */
    final String words;

    final int leastMs;
    final int mostMs;
    /** How long a sender may have to wait for its next confirmation; 0: no guarantee. */
    final int pauseMs;

    Fault(String words, int leastMs, int mostMs, int pauseMs) {
        this.words = words;
        this.leastMs = leastMs;
        this.mostMs = mostMs;
        this.pauseMs = pauseMs;
    }

    /** Whether it takes no time that could be told. */
    boolean isMomentary() {
        return mostMs == 1;
    }

    boolean needsDisk() {
        return this == DISK_FULL || this == DISK_FAILED;
    }
}

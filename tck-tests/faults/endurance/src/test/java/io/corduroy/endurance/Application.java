package io.corduroy.endurance;

/** A client that works in short rounds. One thread uses it at a time. */
interface Application {
    /** Begins the names of the destinations and groups that serve for one round. */
    String SCRATCH = "scratch.";

    String name();

    /** Throws if a fault interrupts the round. Rounds are numbered from 0. */
    void round(int number) throws Exception;

    /** Consumes some of the ledger's messages that the rounds have left. */
    void catchUp() throws Exception;

    void close() throws Exception;
}

package io.corduroy.client.transaction;

/**
 * Names a session's transactions for JMSXProducerTXID and JMSXConsumerTXID. Local transactions have globally unique
 * names; work in an XA branch has the branch's name.
 */
public final class TransactionName {
    private final String session;
    private volatile long number = 1;
    private volatile String branch = "";

    /**
     * Starts at the first transaction.
     *
     * @param session unique; empty if the session is not transacted
     */
    public TransactionName(String session) {
        this.session = session;
    }

    /** The name of the transaction that is open, empty if there are none. */
    public String current() {
        String inside = branch;
        if (!inside.isEmpty()) {
            return inside;
        }
        return session.isEmpty() ? "" : session + "-" + number;
    }

    /** Sets the name of the current XA branch; empty when the session leaves it. */
    public void setBranch(String name) {
        branch = name;
    }

    /** Advances to the next transaction; called by the session's thread only. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // commits and rollbacks of a session come one after the other (6.2.5)
    public void onEnded() {
        number++;
    }
}

package io.corduroy.load;

import java.util.Locale;

/** A sequence of JMS calls that a framework repeats for each message. */
public enum CallPattern {
    PRODUCER_PER_SEND("A new producer for each send, on a cached session."),
    SESSION_PER_SEND("A new transacted session for each send, on a shared connection."),
    CONNECTION_PER_SEND("A new connection for each send, as JmsTemplate without a cache opens it."),
    CONSUMER_PER_RECEIVE("A new consumer for each transacted receive from a backlog."),
    EMPTY_POLL("A new consumer for each receiveNoWait on an empty queue."),
    TRANSACTED_FORWARD("Each transaction receives a message and sends one to one of four queues."),
    XA_FORWARD("Each XA branch receives a message and sends one, and commits in two phases."),
    CLIENT_ACKNOWLEDGE_EACH("A call of acknowledge for each message of a backlog."),
    TEMPORARY_QUEUE_PER_REQUEST(
            "A new temporary queue for each non-persistent reply, as in JmsTemplate.sendAndReceive."),
    SELECTOR_PER_REQUEST("A new consumer for each reply, which selects its correlation ID."),
    WORKERS_WITH_GROUPS("Four transacted workers drain a backlog of 200 message groups."),
    WORKERS_ROLLING_BACK("Four transacted workers drain a backlog, and roll back every tenth message once.");

    private final String description;

    CallPattern(String description) {
        this.description = description;
    }

    /** One sentence for the report. */
    public String description() {
        return description;
    }

    /** Its name on the command line and in reports. */
    public String scenario() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

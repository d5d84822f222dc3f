package io.corduroy.load;

import java.util.Locale;

/** A sequence of JMS calls that a framework repeats for each message. */
public enum CallPattern {
    /** A new producer for each send, on a cached session. */
    PRODUCER_PER_SEND,
    /** A new transacted session for each send, on a shared connection. */
    SESSION_PER_SEND,
    /** A new connection for each send, as JmsTemplate without a cache opens it. */
    CONNECTION_PER_SEND,
    /** A new consumer for each transacted receive from a backlog. */
    CONSUMER_PER_RECEIVE,
    /** A new consumer for each receiveNoWait on an empty queue. */
    EMPTY_POLL,
    /** Each transaction receives a message and sends one to one of four queues. */
    TRANSACTED_FORWARD,
    /** Each XA branch receives a message and sends one, and commits in two phases. */
    XA_FORWARD,
    /** A call of acknowledge for each message of a backlog. */
    CLIENT_ACKNOWLEDGE_EACH,
    /** A new temporary queue for each non-persistent reply, as in JmsTemplate.sendAndReceive. */
    TEMPORARY_QUEUE_PER_REQUEST,
    /** A new consumer for each reply, which selects its correlation ID. */
    SELECTOR_PER_REQUEST,
    /** Four transacted workers drain a backlog of 200 message groups. */
    WORKERS_WITH_GROUPS,
    /** Four transacted workers drain a backlog, and roll back every tenth message once. */
    WORKERS_ROLLING_BACK;

    /** Its name on the command line and in reports. */
    public String scenario() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

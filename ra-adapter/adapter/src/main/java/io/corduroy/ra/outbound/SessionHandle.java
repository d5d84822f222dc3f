package io.corduroy.ra.outbound;

/**
 * The server's handle for one use of a pooled session, from which the adapter makes a Session or JMSContext. Public,
 * because some servers wrap it in a proxy with the same interfaces.
 */
public interface SessionHandle {

    /** For the adapter only. */
    Object use();
}

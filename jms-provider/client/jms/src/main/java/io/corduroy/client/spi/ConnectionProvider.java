package io.corduroy.client.spi;

import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XAJMSContext;

/** What the connection factories need from the implementation. */
public interface ConnectionProvider {

    /** Opens a connection, which is also a queue and a topic connection. */
    Connection connect(ConnectionRequest request) throws JMSException;

    /** Opens an XA connection, which is also an XA queue and an XA topic connection. */
    XAConnection connectXA(ConnectionRequest request) throws JMSException;

    /** Opens a context on a new connection. */
    JMSContext createContext(ConnectionRequest request, int sessionMode) throws JMSException;

    /** Opens an XA context on a new connection. */
    XAJMSContext createXAContext(ConnectionRequest request) throws JMSException;

    /** Wraps an existing session of the connection in a context. */
    JMSContext contextOver(XAConnection connection, Session session);
}

package io.corduroy.servers.app;

import jakarta.ejb.EJBException;
import jakarta.ejb.Stateless;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Sends in the transaction of its caller, with a connection factory that it looks up. */
@Stateless
public class PostBean {

    /** Sends a text to a queue. */
    @SuppressWarnings("BanJNDI") // the name is its own
    public void send(String queue, String text) {
        try {
            ConnectionFactory connections = InitialContext.doLookup("java:comp/env/jms/corduroy");
            try (JMSContext context = connections.createContext()) {
                context.createProducer().send(context.createQueue(queue), text);
            }
        } catch (NamingException e) {
            throw new EJBException(e);
        }
    }
}

package io.corduroy.client;

import io.corduroy.client.engine.routing.NameText;
import io.corduroy.client.naming.JndiReferences;
import io.corduroy.protocol.DestinationName;
import jakarta.jms.Queue;
import javax.naming.Reference;
import javax.naming.Referenceable;

/** An immutable reference to a queue, usable with any connection. */
public class CorduroyQueue extends CorduroyDestination implements Queue, Referenceable {
    private static final long serialVersionUID = 1L;

    /**
     * Creates a reference to a queue without contacting the broker. The queue need not exist yet.
     *
     * @param name 1 to {@link DestinationName#MAX_NAME_LENGTH} characters; a leading {@code queue://} is removed
     * @throws IllegalArgumentException if the name is empty or too long
     */
    public CorduroyQueue(String name) {
        this(NameText.queue(name));
    }

    CorduroyQueue(DestinationName name) {
        super(name);
    }

    @Override
    public String getQueueName() {
        return simpleName();
    }

    /** Returns a JNDI reference to this queue. */
    @Override
    public Reference getReference() {
        return JndiReferences.toDestination(CorduroyQueue.class, NameText.text(destinationName()));
    }
}

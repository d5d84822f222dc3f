package io.corduroy.client;

import io.corduroy.client.engine.routing.NameText;
import io.corduroy.client.naming.JndiReferences;
import io.corduroy.protocol.DestinationName;
import jakarta.jms.Topic;
import javax.naming.Reference;
import javax.naming.Referenceable;

/** An immutable reference to a topic, usable with any connection. */
public class CorduroyTopic extends CorduroyDestination implements Topic, Referenceable {
    private static final long serialVersionUID = 1L;

    /**
     * Creates a reference to a topic without contacting the broker. The topic need not exist yet.
     *
     * @param name 1 to {@link DestinationName#MAX_NAME_LENGTH} characters; a leading {@code topic://} is removed
     * @throws IllegalArgumentException if the name is empty or too long
     */
    public CorduroyTopic(String name) {
        this(NameText.topic(name));
    }

    CorduroyTopic(DestinationName name) {
        super(name);
    }

    @Override
    public String getTopicName() {
        return simpleName();
    }

    /** Returns a JNDI reference to this topic. */
    @Override
    public Reference getReference() {
        return JndiReferences.toDestination(CorduroyTopic.class, NameText.text(destinationName()));
    }
}

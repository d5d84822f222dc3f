package io.corduroy.ra;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.CorduroyTopic;
import jakarta.jms.Topic;

/** A topic that an administrator binds in JNDI. */
@jakarta.resource.spi.AdministeredObject(adminObjectInterfaces = Topic.class)
public final class AdministeredTopic extends AdministeredObject implements Topic {
    private static final long serialVersionUID = 1L;

    /** Called by the application server. */
    public AdministeredTopic() {}

    @Override
    public String getTopicName() {
        return getName();
    }

    @Override
    public CorduroyDestination destination() {
        return new CorduroyTopic(getName());
    }
}

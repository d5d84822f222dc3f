package io.corduroy.ra;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.CorduroyQueue;
import jakarta.jms.Queue;

/** A queue that an administrator binds in JNDI. */
@jakarta.resource.spi.AdministeredObject(adminObjectInterfaces = Queue.class)
public final class AdministeredQueue extends AdministeredObject implements Queue {
    private static final long serialVersionUID = 1L;

    /** Called by the application server. */
    public AdministeredQueue() {}

    @Override
    public String getQueueName() {
        return getName();
    }

    @Override
    public CorduroyDestination destination() {
        return new CorduroyQueue(getName());
    }
}

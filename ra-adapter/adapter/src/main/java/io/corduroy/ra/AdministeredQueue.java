package io.corduroy.ra;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.CorduroyQueue;
import jakarta.jms.Queue;
import jakarta.resource.spi.ConfigProperty;
import org.jspecify.annotations.Nullable;

/** A queue that an administrator binds in JNDI. */
@jakarta.resource.spi.AdministeredObject(adminObjectInterfaces = Queue.class)
public final class AdministeredQueue extends AdministeredObject implements Queue {
    private static final long serialVersionUID = 1L;

    /** Called by the application server. */
    public AdministeredQueue() {}

    @Override
    public String getQueueName() {
        return nameOr("Default.Queue");
    }

    /** Alias of {@link #setName}, as Liberty's own provider calls it. An empty value, which servers pass for an unset alias, is ignored. */
    @ConfigProperty
    public void setQueueName(@Nullable String newName) {
        if (newName != null && !newName.isEmpty()) {
            setName(newName);
        }
    }

    @Override
    public CorduroyDestination destination() {
        return new CorduroyQueue(getQueueName());
    }
}

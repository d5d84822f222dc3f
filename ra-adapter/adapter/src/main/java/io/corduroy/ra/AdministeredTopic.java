package io.corduroy.ra;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.CorduroyTopic;
import jakarta.jms.Topic;
import jakarta.resource.spi.ConfigProperty;
import org.jspecify.annotations.Nullable;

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

    /** Alias of {@link #setName}, as Liberty's own provider calls it. An empty value, which servers pass for an unset alias, is ignored. */
    @ConfigProperty
    public void setTopicName(@Nullable String newName) {
        if (newName != null && !newName.isEmpty()) {
            setName(newName);
        }
    }

    @Override
    public CorduroyDestination destination() {
        return new CorduroyTopic(getName());
    }
}

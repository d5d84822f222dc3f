package io.corduroy.ra;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.CorduroyTopic;
import jakarta.jms.Topic;
import jakarta.resource.spi.ConfigProperty;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A topic that an administrator binds in JNDI. */
@jakarta.resource.spi.AdministeredObject(adminObjectInterfaces = Topic.class)
public final class AdministeredTopic extends AdministeredObject implements Topic {
    private static final long serialVersionUID = 1L;
    private static final Logger LOG = LoggerFactory.getLogger(AdministeredTopic.class);
    /** Liberty creates an object for each lookup. */
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    /** Null for Liberty's default topic space. */
    private @Nullable String space;

    /** Called by the application server. */
    public AdministeredTopic() {}

    @Override
    public String getTopicName() {
        return nameOr(space == null ? "Default.Topic" : space);
    }

    /** Alias of {@link #setName}, as Liberty's own provider calls it. An empty value, which servers pass for an unset alias, is ignored. */
    @ConfigProperty
    public void setTopicName(@Nullable String newName) {
        if (newName != null && !newName.isEmpty()) {
            setName(newName);
        }
    }

    /** Returns what {@link #setTopicSpace} has set, or null for the default topic space. */
    public @Nullable String getTopicSpace() {
        return space;
    }

    /** Sets the topic space of Liberty's own provider. Corduroy has none, so it only names a topic that has no name. */
    @ConfigProperty
    public void setTopicSpace(@Nullable String newSpace) {
        space = newSpace == null || newSpace.isEmpty() || newSpace.equals("Default.Topic.Space") ? null : newSpace;
    }

    @Override
    public CorduroyDestination destination() {
        if (space != null && !getName().isEmpty() && WARNED.add(space + "/" + getName())) {
            LOG.warn(
                    "topicSpace {} has no effect on the topic {}; give topics of different topic spaces different names",
                    space,
                    getName());
        }
        return new CorduroyTopic(getTopicName());
    }
}

package io.corduroy.ra.wildfly;

import java.util.Hashtable;
import javax.naming.ConfigurationException;
import javax.naming.Context;
import javax.naming.Name;
import javax.naming.spi.ObjectFactory;
import org.jspecify.annotations.Nullable;

/** Supplies a binding of WildFly's naming subsystem whose environment is {@code queue=NAME} or {@code topic=NAME}. */
public final class ConfiguredDestination implements ObjectFactory {

    /** Called by WildFly. */
    public ConfiguredDestination() {}

    @Override
    public Object getObjectInstance(Object binding, Name name, Context context, @Nullable Hashtable<?, ?> environment)
            throws ConfigurationException {
        if (environment == null || environment.containsKey("queue") == environment.containsKey("topic")) {
            throw new ConfigurationException(
                    "the binding " + binding + " needs either environment={queue=NAME} or environment={topic=NAME}");
        }
        boolean topic = environment.containsKey("topic");
        return Adapter.destination(topic, String.valueOf(environment.get(topic ? "topic" : "queue")));
    }
}

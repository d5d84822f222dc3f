package io.corduroy.ra.tomee;

import io.corduroy.client.CorduroyQueue;
import io.corduroy.client.CorduroyTopic;
import io.corduroy.ra.AdministeredQueue;
import io.corduroy.ra.AdministeredTopic;
import io.corduroy.ra.CorduroyResourceAdapter;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.util.List;
import java.util.Map;
import org.apache.openejb.BeanContext;
import org.apache.openejb.assembler.classic.OpenEjbConfiguration;
import org.apache.openejb.assembler.classic.event.BeforeStartEjbs;
import org.apache.openejb.core.mdb.BaseMdbContainer;
import org.apache.openejb.loader.SystemInstance;
import org.apache.openejb.observer.Observes;

/** Creates TomEE's queue and topic resources and, as a {@code Service}, connects message-driven beans to them. */
public final class Destinations {

    /** Called by TomEE. */
    public Destinations() {}

    /** Creates a queue resource. Without the property {@code destination}, its id is its name on the broker. */
    public static Queue queue(String destination, String id) {
        new AdministeredQueue().setName(destination); // warns if it looks mistyped
        return new CorduroyQueue(destination.isEmpty() ? id : destination);
    }

    /** Creates a topic resource, which is named as a {@link #queue} is. */
    public static Topic topic(String destination, String id) {
        new AdministeredTopic().setName(destination); // warns if it looks mistyped
        return new CorduroyTopic(destination.isEmpty() ? id : destination);
    }

    /**
     * Makes beans look up the resource that they name. TomEE renames {@code destinationLookup} to {@code destination},
     * which would leave a bean waiting on a queue that has the resource's JNDI name.
     */
    public void beforeStart(@Observes BeforeStartEjbs event) {
        for (BeanContext bean : event.getEjbs()) {
            if (bean.getContainer() instanceof BaseMdbContainer container
                    && container.getResourceAdapter() instanceof CorduroyResourceAdapter) {
                resolve(
                        bean.getActivationProperties(),
                        bean.getModuleContext().getAppContext().getId());
            }
        }
    }

    private static void resolve(Map<String, String> activation, String application) {
        String id = activation.getOrDefault("destination", "").replaceFirst("^java:(comp/env/|/)?", "");
        for (String resource : List.of(application + "/" + id, id)) {
            if (exists(resource)) {
                activation.remove("destination");
                activation.put("destinationLookup", "openejb:Resource/" + resource);
                return;
            }
        }
        // TomEE creates a missing resource only for a bean that states the type. Any other bean consumes a queue.
        activation.putIfAbsent("destinationType", Queue.class.getName());
    }

    private static boolean exists(String id) {
        return SystemInstance.get().getComponent(OpenEjbConfiguration.class).facilities.resources.stream()
                .anyMatch(resource ->
                        id.equals(resource.id) && Destinations.class.getName().equals(resource.className));
    }
}

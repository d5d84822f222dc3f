package io.corduroy.ra.inbound;

import jakarta.jms.Destination;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * JNDI as a bean sees it. Most servers show the application's scopes only to the thread that activates the bean, so that thread creates
 * this object and looks up the bean's names. Other threads then get those results, or try again for what was not yet bound.
 */
@SuppressWarnings("BanJNDI") // the deployer configures the names
final class BeanNames {

    private static final Logger LOG = LoggerFactory.getLogger(BeanNames.class);
    private static final List<String> SCOPES = List.of("java:app", "java:module", "java:comp");

    private final Map<String, Context> scopes = new HashMap<>();
    private final Map<String, Object> found = new ConcurrentHashMap<>();

    private final BeanSettings bean;

    BeanNames(BeanSettings bean) {
        this.bean = bean;
        for (String scope : SCOPES) {
            if (find(scope).orElse(null) instanceof Context context) {
                scopes.put(scope + "/", context);
            }
        }
        lookUpAll();
    }

    /** Returns whether a name in the application's scopes is still missing. */
    private boolean lookUpAll() {
        boolean missing = false;
        for (String name : Arrays.asList(
                bean.lookup, bean.usesJndi ? bean.destination : null, bean.spec.getConnectionFactoryLookup())) {
            if (name != null && !name.isBlank() && resource(name).isEmpty()) {
                missing |= name.matches("java:(app|module|comp|global)/.*");
            }
        }
        return missing;
    }

    /** Open Liberty shows the application's scopes only during a delivery, so this makes one without a message if it must. */
    void lookUpMissing(MessageEndpointFactory endpoints) {
        if (!lookUpAll()) {
            return;
        }
        try {
            MessageEndpoint endpoint = endpoints.createEndpoint(null);
            try {
                new TransactionTimeout(null, 0).deliver(endpoint, this::lookUpAll);
            } finally {
                endpoint.release();
            }
        } catch (ResourceException | NoSuchMethodException | RuntimeException e) {
            LOG.debug("cannot enter the bean's context yet: {}", bean, e);
        }
    }

    /** The queue or topic that is bound under this name. */
    Optional<Destination> destination(String name) {
        return resource(name).filter(Destination.class::isInstance).map(Destination.class::cast);
    }

    /** Also searches the bean's environment, as OpenMQ does, and TomEE's resources. */
    Optional<Object> resource(String name) {
        if (name.contains(":") && !name.startsWith("java:")) {
            return name.startsWith("queue:") || name.startsWith("topic:") ? Optional.empty() : find(name);
        }
        String relative = name.strip().replaceFirst("^(java:)?/?", "");
        return Stream.of(name, relative, "java:comp/env/" + relative, "openejb:Resource/" + relative)
                .distinct()
                .flatMap(each -> find(each).stream())
                .findFirst();
    }

    Optional<Object> find(String name) {
        try {
            Object bound = found.containsKey(name) ? found.get(name) : lookUp(name);
            if (bound != null) {
                found.put(name, bound);
            }
            return Optional.ofNullable(bound);
        } catch (NamingException | RuntimeException e) { // servers throw their own types outside a component
            LOG.debug("JNDI name is not bound: {}", name, e);
            return Optional.empty();
        }
    }

    private Object lookUp(String name) throws NamingException {
        try {
            return InitialContext.doLookup(name);
        } catch (NamingException | RuntimeException e) {
            String scope = name.substring(0, name.indexOf('/') + 1);
            Context context = scopes.get(scope);
            if (context == null) {
                throw e;
            }
            return context.lookup(name.substring(scope.length()));
        }
    }
}

package io.corduroy.ra;

import io.corduroy.client.AdministeredDestination;
import io.corduroy.client.CorduroyDestination;
import io.corduroy.protocol.admin.DestinationSpelling;
import jakarta.jms.Queue;
import jakarta.resource.Referenceable;
import jakarta.resource.spi.ConfigProperty;
import java.io.Serializable;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.naming.NamingException;
import javax.naming.Reference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Base class of the queues and topics that an administrator binds in JNDI. Public, since servers set its properties by
 * reflection.
 */
public abstract class AdministeredObject implements AdministeredDestination, Referenceable, Serializable {
    private static final long serialVersionUID = 1L;
    private static final Logger LOG = LoggerFactory.getLogger(AdministeredObject.class);
    /** Liberty creates an object for each lookup. */
    private static final Set<String> MISTYPED = ConcurrentHashMap.newKeySet();

    private String name = "";
    private @Nullable Reference reference;

    /** The destination's name on the broker. */
    public final String getName() {
        return name;
    }

    /** Sets the destination's name on the broker. */
    @ConfigProperty
    public final void setName(String newName) {
        name = newName;
        Optional.ofNullable(newName) // a server may pass null for an unset property
                .flatMap(text -> DestinationSpelling.ofClientName("name", text, this instanceof Queue))
                .filter(MISTYPED::add)
                .ifPresent(warning -> LOG.warn("administered destination: {}", warning));
    }

    /** Alias of {@link #getName} for destination definitions, whose {@code name} Open Liberty uses as the JNDI name. */
    public final String getDestinationName() {
        return name;
    }

    /** Sets {@link #getDestinationName}. */
    @ConfigProperty
    public final void setDestinationName(String newName) {
        setName(newName);
    }

    /**
     * The configured name. Open Liberty's own provider has a default for it, so there this one applies. Elsewhere a
     * missing name is a mistake, which must not merge destinations.
     */
    final String nameOr(String defaultOnLiberty) {
        return name.isEmpty() && System.getProperty("wlp.install.dir") != null ? defaultOnLiberty : name;
    }

    @Override
    public final void setReference(Reference newReference) {
        reference = newReference;
    }

    @Override
    public final Reference getReference() throws NamingException {
        Reference present = reference;
        if (present == null) {
            throw new NamingException("destination " + name + " is not bound in JNDI");
        }
        return present;
    }

    /** Equal to the destination it represents. Without a valid name, equal only to one of the same class and name. */
    @Override
    public final boolean equals(@Nullable Object other) {
        return CorduroyDestination.find(this)
                .map(destination -> destination.equals(other))
                .orElseGet(() -> other instanceof AdministeredObject object
                        && object.getClass() == getClass()
                        && object.name.equals(name));
    }

    @Override
    public final int hashCode() {
        return CorduroyDestination.find(this).map(Object::hashCode).orElse(0);
    }

    /** The name only, like the destination it represents. */
    @Override
    public final String toString() {
        return CorduroyDestination.find(this).map(Object::toString).orElse(name);
    }
}

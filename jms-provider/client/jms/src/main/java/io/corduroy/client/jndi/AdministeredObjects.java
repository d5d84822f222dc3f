package io.corduroy.client.jndi;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyQueue;
import io.corduroy.client.CorduroyTopic;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.naming.JndiReferences;
import io.corduroy.client.url.ForeignOptions;
import java.util.Enumeration;
import java.util.Hashtable;
import java.util.Map;
import java.util.TreeMap;
import javax.naming.Context;
import javax.naming.Name;
import javax.naming.NamingException;
import javax.naming.RefAddr;
import javax.naming.Reference;
import javax.naming.spi.ObjectFactory;
import org.jspecify.annotations.Nullable;

/**
 * Converts connection factories and destinations to and from JNDI references, for LDAP, Tomcat resources and
 * application servers. A factory's reference has the address {@code url} and one address per option. A
 * destination's reference has the address {@code name}.
 */
public final class AdministeredObjects implements ObjectFactory {

    /** Called by JNDI. */
    public AdministeredObjects() {}

    /** Returns a reference with the factory's URL and the given options, including any password. */
    public static Reference referenceTo(CorduroyConnectionFactory factory, Map<String, String> options) {
        Class<?> type = factory instanceof CorduroyXAConnectionFactory
                ? CorduroyXAConnectionFactory.class
                : CorduroyConnectionFactory.class;
        return JndiReferences.toFactory(type, factory.getUrl(), options);
    }

    /** Returns a reference to a queue or topic. */
    public static Reference referenceTo(Class<?> type, String name) {
        return JndiReferences.toDestination(type, name);
    }

    /**
     * Creates the object that a reference describes.
     *
     * @return null if the argument is not a reference to a Corduroy class
     * @throws NamingException if a required address is missing or an option is invalid
     */
    @Override
    public @Nullable Object getObjectInstance(
            @Nullable Object object,
            @Nullable Name name,
            @Nullable Context context,
            @Nullable Hashtable<?, ?> environment)
            throws NamingException {
        if (!(object instanceof Reference reference)) {
            return null;
        }
        String type = reference.getClassName();
        try {
            if (type.equals(CorduroyConnectionFactory.class.getName())) {
                return configured(new CorduroyConnectionFactory(), reference);
            }
            if (type.equals(CorduroyXAConnectionFactory.class.getName())) {
                return configured(new CorduroyXAConnectionFactory(), reference);
            }
            if (type.equals(CorduroyQueue.class.getName())) {
                return new CorduroyQueue(required(reference, JndiReferences.NAME));
            }
            if (type.equals(CorduroyTopic.class.getName())) {
                return new CorduroyTopic(required(reference, JndiReferences.NAME));
            }
        } catch (IllegalArgumentException e) {
            throw (NamingException) new NamingException(type + ": " + e.getMessage()).initCause(e);
        }
        return null;
    }

    private static CorduroyConnectionFactory configured(CorduroyConnectionFactory factory, Reference reference) {
        Map<String, String> classic = new TreeMap<>();
        for (Enumeration<RefAddr> all = reference.getAll(); all.hasMoreElements(); ) {
            RefAddr each = all.nextElement();
            String value = String.valueOf(each.getContent());
            if (each.getType().equals(JndiReferences.URL) || each.getType().equals("brokerURL")) {
                factory.setUrl(value);
            } else if (ClientOptions.defaultOf(each.getType()).isEmpty()
                    && ForeignOptions.isFactoryProperty(each.getType())) {
                classic.put(each.getType(), value);
            } else if (!isContainers(each.getType())) {
                factory.setOption(each.getType(), value);
            }
        }
        ForeignOptions.ofFactoryProperties(classic).forEach(factory::setOption);
        return factory;
    }

    /** Whether Tomcat or another container adds this address to the references it builds. */
    private static boolean isContainers(String address) {
        return switch (address) {
            case "scope", "auth", "singleton", "description", "factory" -> true;
            default -> false;
        };
    }

    private static String required(Reference reference, String address) throws NamingException {
        RefAddr found = reference.get(address);
        if (found == null || found.getContent() == null) {
            throw new NamingException("a reference to " + reference.getClassName() + " lacks \"" + address + "\"");
        }
        return String.valueOf(found.getContent());
    }
}

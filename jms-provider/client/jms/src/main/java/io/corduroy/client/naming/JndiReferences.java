package io.corduroy.client.naming;

import java.util.Map;
import javax.naming.Reference;
import javax.naming.StringRefAddr;

/** Builds the references that {@code jndi.AdministeredObjects} resolves. Directories store them, so their form is fixed. */
public final class JndiReferences {
    /** The address that holds a factory's URL. */
    public static final String URL = "url";

    /** The address that holds a destination's name. */
    public static final String NAME = "name";

    private static final String OBJECT_FACTORY = "io.corduroy.client.jndi.AdministeredObjects";

    private JndiReferences() {}

    /** Returns a reference to a connection factory. */
    public static Reference toFactory(Class<?> type, String url, Map<String, String> options) {
        Reference reference = new Reference(type.getName(), new StringRefAddr(URL, url), OBJECT_FACTORY, null);
        options.forEach((name, value) -> reference.add(new StringRefAddr(name, value)));
        return reference;
    }

    /** Returns a reference to a queue or topic. */
    public static Reference toDestination(Class<?> type, String name) {
        return new Reference(type.getName(), new StringRefAddr(NAME, name), OBJECT_FACTORY, null);
    }
}

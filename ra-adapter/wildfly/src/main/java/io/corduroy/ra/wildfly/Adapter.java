package io.corduroy.ra.wildfly;

import javax.naming.InitialContext;
import javax.naming.NamingException;

/** The deployed resource adapter. Its classes are found anew for each lookup, because it can be redeployed. */
final class Adapter {

    static final String ARCHIVE = "corduroy-ra.rar";
    static final String POOLED_FACTORY = "java:/jms/corduroy";

    private Adapter() {}

    /** Whether a definition with this {@code resourceAdapter} attribute belongs to Corduroy. */
    static boolean serves(String resourceAdapter) {
        return resourceAdapter.isEmpty() || resourceAdapter.equals(ARCHIVE) || ARCHIVE.equals(resourceAdapter + ".rar");
    }

    static Object destination(boolean topic, String name) {
        try {
            Class<?> type = load(topic ? "AdministeredTopic" : "AdministeredQueue");
            Object destination = type.getConstructor().newInstance();
            type.getMethod("setName", String.class).invoke(destination, name);
            return destination;
        } catch (NamingException | ReflectiveOperationException e) {
            throw new IllegalStateException("cannot get the destination " + name + " from " + ARCHIVE, e);
        }
    }

    static Object plainFactory() throws NamingException, ReflectiveOperationException {
        Class<?> access = load("BrokerAccess");
        return access.getMethod("factory").invoke(access.getField("UNSAID").get(null));
    }

    @SuppressWarnings("BanJNDI") // a constant name in the server's own namespace
    private static Class<?> load(String simpleName) throws NamingException, ClassNotFoundException {
        Object factory = InitialContext.doLookup(POOLED_FACTORY);
        return factory.getClass().getClassLoader().loadClass("io.corduroy.ra." + simpleName);
    }
}

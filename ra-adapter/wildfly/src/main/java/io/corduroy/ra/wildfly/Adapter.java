package io.corduroy.ra.wildfly;

import java.util.List;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jboss.msc.service.ServiceRegistry;

/** The deployed resource adapter. Its classes are found anew for each lookup, because it can be redeployed. */
final class Adapter {

    static final String ARCHIVE = "corduroy-ra.rar";
    static final String POOLED_FACTORY = "java:/jms/corduroy";

    private static final List<String> OWN_NAMES = List.of("", "corduroy-ra", ARCHIVE);
    private static final List<String> BUILT_IN_NAMES = List.of("activemq-ra", "activemq-ra.rar");

    private Adapter() {}

    /** Whether a bean or definition that names this resource adapter belongs to Corduroy. */
    static boolean serves(String resourceAdapter, ServiceRegistry server) {
        return OWN_NAMES.contains(resourceAdapter)
                || (BUILT_IN_NAMES.contains(resourceAdapter) && !hasAdapterWithBuiltInName(server));
    }

    /** Whether an archive, a configured adapter or a pool for a remote Artemis has taken that name. */
    private static boolean hasAdapterWithBuiltInName(ServiceRegistry server) {
        return server.getServiceNames().stream().anyMatch(name -> BUILT_IN_NAMES.contains(name.getSimpleName()));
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

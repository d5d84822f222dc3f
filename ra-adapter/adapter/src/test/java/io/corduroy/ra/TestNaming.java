package io.corduroy.ra;

import java.lang.reflect.Proxy;
import java.util.Hashtable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.spi.InitialContextFactory;

/** A server's JNDI. As on WildFly, only a thread of the application can enter the application's scopes. */
public final class TestNaming implements InitialContextFactory {
    static final Map<String, Object> BOUND = new ConcurrentHashMap<>();
    static final ThreadLocal<Boolean> IN_APPLICATION = ThreadLocal.withInitial(() -> false);

    @Override
    public Context getInitialContext(Hashtable<?, ?> environment) {
        return below("");
    }

    private static Context below(String prefix) {
        return (Context) Proxy.newProxyInstance(
                TestNaming.class.getClassLoader(), new Class<?>[] {Context.class}, (proxy, method, arguments) -> {
                    String name = arguments[0].toString();
                    if (name.matches("java:(app|module|comp).*") && !IN_APPLICATION.get()) {
                        throw new NameNotFoundException(name);
                    }
                    Object bound =
                            name.matches("java:(app|module|comp)") ? below(name + "/") : BOUND.get(prefix + name);
                    if (bound == null) {
                        throw new NameNotFoundException(name);
                    }
                    return bound;
                });
    }
}

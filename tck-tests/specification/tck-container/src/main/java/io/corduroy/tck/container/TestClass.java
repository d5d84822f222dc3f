package io.corduroy.tck.container;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;

/**
 * One application of the TCK and the tests that run in it.
 *
 * @param type lists the tests; its superclass implements them
 * @param deployment builds the application
 * @param tests names of methods, in the order in which the TCK runs them
 */
record TestClass(Class<?> type, Method deployment, List<String> tests) {

    /** The container that executes a test's code. */
    enum Vehicle {
        SERVLET,
        JSP,
        EJB,
        APPCLIENT;

        String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The suite's top folders. */
    enum Part {
        /** {@code core} and {@code core20}: the API in each vehicle. */
        CORE,
        /** Beans that descriptors configure. */
        EE,
        /** Annotations name resources, so these tests need the default broker and the TCK's own JNDI names. */
        EE20
    }

    static TestClass of(Class<?> type, Method deployment, Predicate<String> wanted) {
        List<String> tests = Stream.of(type.getDeclaredMethods())
                .filter(method -> Arrays.stream(method.getAnnotations())
                        .anyMatch(each -> each.annotationType().getName().equals("org.junit.jupiter.api.Test")))
                .map(Method::getName)
                .filter(method -> wanted.test(type.getName() + '#' + method))
                .sorted()
                .toList();
        return new TestClass(type, deployment, tests);
    }

    Vehicle vehicle() {
        String name = type.getName().toLowerCase(Locale.ROOT);
        return Stream.of(Vehicle.values())
                .filter(vehicle -> name.endsWith(vehicle.key() + "test"))
                .findFirst()
                .orElse(Vehicle.APPCLIENT);
    }

    Part part() {
        String name = type.getName();
        return name.contains(".jms.core") ? Part.CORE : name.contains(".jms.ee.") ? Part.EE : Part.EE20;
    }

    EnterpriseArchive application() throws ReflectiveOperationException {
        Class<?> processor = deployment.getParameterTypes()[0];
        Object inactive = Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {processor}, (proxy, method, given) -> null);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(type.getClassLoader());
        try {
            return (EnterpriseArchive) deployment.invoke(null, inactive);
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}

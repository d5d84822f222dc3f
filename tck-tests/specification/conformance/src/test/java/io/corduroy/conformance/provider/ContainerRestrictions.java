package io.corduroy.conformance.provider;

import jakarta.jms.JMSProducer;
import jakarta.jms.Session;
import java.io.Serializable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Skips a test as soon as it does what web and EJB containers do not offer: what the adapter refuses under Jakarta Messaging 3.1, 12.2,
 * a local transaction or client acknowledgment (12.3). No test is listed here, so new ones run in a container unless they cannot.
 */
public final class ContainerRestrictions implements BeforeEachCallback, TestExecutionExceptionHandler {

    /** The restriction that the thread's test has met. Tests may catch the exception that says so. */
    private static final ThreadLocal<AtomicReference<String>> MET = ThreadLocal.withInitial(AtomicReference::new);

    @Override
    public void beforeEach(ExtensionContext context) {
        MET.remove();
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        String restriction = MET.get().get();
        throw restriction == null ? failure : new TestAbortedException(restriction);
    }

    /** What to throw when this thread's test meets a restriction. */
    static TestAbortedException skip(String restriction) {
        return skip(MET.get(), restriction);
    }

    private static TestAbortedException skip(AtomicReference<String> met, String restriction) {
        met.set(restriction);
        return new TestAbortedException(restriction);
    }

    /** A proxy of a connection factory that watches it and everything made with it. */
    static Object watch(Object factory) {
        return proxy(factory, null);
    }

    private static Object proxy(Object target, @Nullable AtomicReference<String> met) {
        Class<?> type = target.getClass();
        return Proxy.newProxyInstance(type.getClassLoader(), type.getInterfaces(), new Watch(target, met));
    }

    /** @param ofMaker the test's that made the target, whichever thread calls it; null for a factory */
    private record Watch(Object target, @Nullable AtomicReference<String> ofMaker)
            implements InvocationHandler, Serializable {

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
            AtomicReference<String> met = ofMaker == null ? MET.get() : ofMaker;
            if (arguments != null
                    && method.getName().matches("create(\\w*Session|Context)")
                    && asksForMode(arguments)) {
                throw skip(met, "a web or EJB container has neither local transactions nor client acknowledgment");
            }
            Object result;
            try {
                result = method.invoke(target, arguments);
            } catch (InvocationTargetException e) {
                Throwable thrown = e.getTargetException();
                String text = String.valueOf(thrown.getMessage());
                throw text.contains("(Jakarta Messaging 3.1, 12.2)") ? skip(met, text) : thrown;
            }
            if (result == target) {
                return proxy;
            }
            return result instanceof AutoCloseable || result instanceof JMSProducer ? proxy(result, met) : result;
        }

        private static boolean asksForMode(Object[] arguments) {
            Object last = arguments[arguments.length - 1];
            return Boolean.TRUE.equals(arguments[0])
                    || (last instanceof Integer mode
                            && (mode == Session.SESSION_TRANSACTED || mode == Session.CLIENT_ACKNOWLEDGE));
        }
    }
}

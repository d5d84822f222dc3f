package io.corduroy.ra.outbound;

import io.corduroy.client.error.RuntimeExceptions;
import jakarta.jms.CompletionListener;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.MessageConsumer;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The proxy between an application in a web or EJB container and a client object. It rejects the methods that
 * containers forbid, and tracks opened objects so that they close with the {@link SessionLease}.
 */
final class ContainerProxy implements InvocationHandler {

    /** What applications in these containers must not call (Jakarta Messaging 3.1, 12.2 and the methods' own texts). */
    private static final Map<Class<?>, Set<String>> FORBIDDEN = Map.of(
            Session.class, Set.of("setMessageListener", "getMessageListener", "run"),
            MessageConsumer.class, Set.of("setMessageListener", "getMessageListener"),
            JMSConsumer.class, Set.of("setMessageListener", "getMessageListener"),
            JMSContext.class, Set.of("createContext", "setClientID", "setExceptionListener", "stop"));

    /** Methods whose result depends on the session mode. The pooled XA session always calls itself transacted. */
    private static final Set<String> MODE_DEPENDENT =
            Set.of("getTransacted", "getAcknowledgeMode", "getSessionMode", "commit", "rollback", "recover");

    private static final Map<Method, Rule> RULES =
            new ConcurrentHashMap<>(); // as many as the messaging API has methods

    /**
     * The checks for one method.
     *
     * @param isForbidden whether containers forbid it
     * @param isWork whether it sends, publishes or receives, and so must join the caller's transaction
     */
    private record Rule(boolean isForbidden, boolean isWork) {
        static Rule of(Method method) {
            return RULES.computeIfAbsent(
                    method,
                    read -> new Rule(
                            FORBIDDEN.entrySet().stream()
                                    .anyMatch(each -> each.getKey().isAssignableFrom(read.getDeclaringClass())
                                            && each.getValue().contains(read.getName())),
                            Stream.of("send", "publish", "receive").anyMatch(read.getName()::startsWith)));
        }
    }

    private final SessionLease use;
    /** Null for the session or context itself. */
    private final @Nullable RecreatableResource made;
    /** The server's handle, kept reachable as long as this proxy; null for the handle itself. */
    private final @Nullable Object given;

    /** Which of the use's successive sessions this belongs to. */
    private final int turn;

    ContainerProxy(SessionLease use, int turn, @Nullable RecreatableResource made, @Nullable Object given) {
        this.turn = turn;
        this.use = use;
        this.made = made;
        this.given = given;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (method.getDeclaringClass() == Object.class) {
            return ofObject(proxy, method, arguments);
        }
        if (method.getDeclaringClass() == SessionHandle.class) {
            return use;
        }
        if (method.getName().equals("close")) {
            close();
            return null;
        }
        try {
            use.requireTurn(turn);
            Rule rule = Rule.of(method);
            requireAllowed(rule, method, arguments);
            use.domain().requireAllowed(method.getName());
            LocalSession local = use.local();
            if (local == null && made == null && MODE_DEPENDENT.contains(method.getName())) {
                if (!use.isInTransaction()) {
                    return outsideTransaction(method.getName());
                }
                if (method.getName().equals("getSessionMode")) {
                    return JMSContext.SESSION_TRANSACTED;
                }
            }
            if (method.getName().equals("getXAResource")) {
                return use.resource();
            }
            if (rule.isWork) {
                use.enlist(); // may switch to another session
                use.checkTransaction(method.getName().startsWith("receive"));
            } else {
                use.followTransaction(); // before the call creates something that pins the session
            }
            Object session = use.target(); // also fails child objects of a closed session
            if (method.getName().equals("getExceptionListener")) {
                return null; // the pooled connection's listener is the adapter's own
            }
            if (method.getName().equals("getContext")) {
                return proxy;
            }
            Object target = made == null ? session : made.in(session);
            if (target instanceof JMSContext && startsOrWaits(method, arguments)) {
                return null;
            }
            if (local != null) {
                switch (method.getName()) {
                    case "commit", "rollback" -> local.onEnding(method.getName().equals("commit"));
                    case "acknowledge", "recover" ->
                        local.onSettling(method.getName().equals("acknowledge"));
                    default -> {}
                }
            }
            Object result = method.invoke(target, arguments);
            if (local != null && rule.isWork && (result != null || method.getReturnType() == void.class)) {
                local.onWork(session, method.getName().startsWith("receive"));
            }
            if (made != null) {
                made.onCalled(method, arguments);
            }
            return result == target ? proxy : guarded(result, method, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() == null ? e : e.getCause();
        } catch (JMSException e) {
            throw isChecked(method) ? e : RuntimeExceptions.of(e);
        }
    }

    /** Outside a transaction a session is not transacted (Jakarta Messaging 3.1, 12.3). */
    private @Nullable Object outsideTransaction(String method) throws IllegalStateException {
        return switch (method) {
            case "getTransacted" -> false;
            case "getAcknowledgeMode", "getSessionMode" -> use.modeOutsideTransaction();
            case "recover" -> null; // every received message is acknowledged already
            default ->
                throw new IllegalStateException("cannot " + method
                        + ": the session is not transacted; in a web or EJB container, use a JTA transaction, or set"
                        + " allowLocalTransactions on the connection factory");
        };
    }

    private @Nullable Object ofObject(Object proxy, Method method, Object @Nullable [] arguments) {
        return switch (method.getName()) {
            case "equals" -> arguments != null && arguments[0] == proxy;
            case "hashCode" -> System.identityHashCode(proxy);
            default -> "pooled " + (made == null ? "session" : made.toString());
        };
    }

    private static boolean isChecked(Method method) {
        return Arrays.asList(method.getExceptionTypes()).contains(JMSException.class);
    }

    private static void requireAllowed(Rule rule, Method method, Object @Nullable [] arguments)
            throws IllegalStateException {
        boolean asynchronous = arguments != null
                && Arrays.stream(arguments).anyMatch(argument -> argument instanceof CompletionListener);
        if (rule.isForbidden || asynchronous) {
            throw new IllegalStateException(method.getName() + (asynchronous ? " with a CompletionListener" : "")
                    + " is not allowed in a web or EJB container (Jakarta Messaging 3.1, 12.2)");
        }
    }

    /** Records the started state, which must be known when the pooled connection is reused. */
    private boolean startsOrWaits(Method method, Object @Nullable [] arguments) throws JMSException {
        if (method.getName().equals("start")) {
            use.setStarted(true);
            return true;
        }
        if (method.getName().equals("setAutoStart") && arguments != null) {
            use.setStarted((Boolean) arguments[0]);
        }
        return false;
    }

    private @Nullable Object guarded(@Nullable Object result, Method method, Object @Nullable [] arguments) {
        if (result == null) {
            return null;
        }
        use.objects.onTemporary(result);
        if (!(result instanceof AutoCloseable || result instanceof JMSProducer)) {
            return result;
        }
        use.objects.onMade(result);
        boolean subscribes = (result instanceof MessageConsumer || result instanceof JMSConsumer)
                && arguments != null
                && arguments[0] instanceof Topic;
        if (subscribes || result instanceof QueueBrowser) {
            use.objects.pin(result);
        }
        return Proxy.newProxyInstance(
                ContainerProxy.class.getClassLoader(),
                interfacesOf(result.getClass()),
                new ContainerProxy(use, turn, new RecreatableResource(use, method, arguments, result), given));
    }

    /** The JMS interfaces of a class. Redundant supertypes do no harm. */
    private static Class<?>[] interfacesOf(Class<?> type) {
        Set<Class<?>> found = new LinkedHashSet<>();
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            for (Class<?> one : each.getInterfaces()) {
                if (one.getPackage() == Session.class.getPackage()) {
                    found.add(one);
                }
            }
        }
        return found.toArray(Class<?>[]::new);
    }

    private void close() throws Exception {
        if (made == null) {
            use.close(turn);
        } else {
            made.close();
        }
    }
}

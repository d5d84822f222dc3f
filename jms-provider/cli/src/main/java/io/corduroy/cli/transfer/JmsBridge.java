package io.corduroy.cli.transfer;

import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageEOFException;
import jakarta.jms.MessageProducer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import jakarta.jms.TopicSubscriber;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Presents another client's {@code javax.jms} or {@code jakarta.jms} objects through our JMS interfaces. */
final class JmsBridge implements InvocationHandler {
    private static final Map<Class<?>, List<Class<?>>> INTERFACES = new ConcurrentHashMap<>();
    private static final Map<Signature, Optional<Method>> METHODS = new ConcurrentHashMap<>();

    private record Signature(Class<?> owner, String name, List<Class<?>> arguments) {
        Optional<Method> find() {
            return Stream.of(owner.getMethods(), owner.getDeclaredMethods())
                    .flatMap(Arrays::stream)
                    .filter(this::matches)
                    .findFirst();
        }

        private boolean matches(Method method) {
            if (!method.getName().equals(name) || method.getParameterCount() != arguments.size()) {
                return false;
            }
            MethodType boxed = MethodType.methodType(void.class, method.getParameterTypes())
                    .wrap();
            for (int i = 0; i < arguments.size(); i++) {
                boolean isNull = arguments.get(i) == Void.class;
                if (isNull
                        ? method.getParameterTypes()[i].isPrimitive()
                        : !boxed.parameterType(i).isAssignableFrom(arguments.get(i))) {
                    return false;
                }
            }
            return method.trySetAccessible();
        }
    }

    private final Object delegate;

    private JmsBridge(Object delegate) {
        this.delegate = delegate;
    }

    /** Returns a proxy for a JMS object, and any other object unchanged. */
    static Object wrap(Object object) {
        List<Class<?>> types = INTERFACES.computeIfAbsent(object.getClass(), JmsBridge::interfacesOf);
        return types.isEmpty()
                ? object
                : Proxy.newProxyInstance(
                        JmsBridge.class.getClassLoader(), types.toArray(Class<?>[]::new), new JmsBridge(object));
    }

    static Object unwrap(Object object) {
        return object instanceof Proxy && Proxy.getInvocationHandler(object) instanceof JmsBridge bridge
                ? bridge.delegate
                : object;
    }

    private static List<Class<?>> interfacesOf(Class<?> type) {
        return Stream.<Class<?>>of(
                        ConnectionFactory.class,
                        Connection.class,
                        Session.class,
                        MessageProducer.class,
                        MessageConsumer.class,
                        TopicSubscriber.class,
                        QueueBrowser.class,
                        Destination.class,
                        Queue.class,
                        Topic.class,
                        TemporaryQueue.class,
                        TemporaryTopic.class,
                        Message.class,
                        TextMessage.class,
                        BytesMessage.class,
                        MapMessage.class,
                        StreamMessage.class,
                        ObjectMessage.class)
                .filter(api -> is(type, api))
                .toList();
    }

    private static boolean is(@Nullable Class<?> type, Class<?> api) {
        return type != null
                && (type.getName().replace("javax.", "jakarta.").equals(api.getName())
                        || is(type.getSuperclass(), api)
                        || Arrays.stream(type.getInterfaces()).anyMatch(parent -> is(parent, api)));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws JMSException {
        Object result = call(delegate, method.getName(), arguments == null ? new Object[0] : arguments);
        return result == null || method.getReturnType() == Enumeration.class ? result : wrap(result);
    }

    /** Calls a method that returns a value. */
    static Object get(Object target, String name, Object... arguments) throws JMSException {
        return Objects.requireNonNull(call(target, name, arguments), name);
    }

    /** Calls a method, which need not be part of JMS. */
    static @Nullable Object call(Object target, String name, @Nullable Object... arguments) throws JMSException {
        Object receiver = unwrap(target);
        @Nullable Object[] values = new Object[arguments.length];
        List<Class<?>> types = new ArrayList<>();
        for (int i = 0; i < values.length; i++) {
            Object given = arguments[i];
            Object value = given == null ? null : unwrap(given);
            values[i] = value;
            types.add(value == null ? Void.class : value.getClass());
        }
        try {
            return METHODS.computeIfAbsent(new Signature(receiver.getClass(), name, types), Signature::find)
                    .orElseThrow(
                            () -> new NoSuchMethodException(receiver.getClass().getName() + "." + name))
                    .invoke(receiver, values);
        } catch (ReflectiveOperationException | LinkageError e) {
            throw failure(e);
        }
    }

    /** A private field, for what the client has no accessor for. */
    private static Field field(Object target, String name) throws JMSException {
        try {
            Field field = unwrap(target).getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw failure(e);
        }
    }

    static @Nullable Object read(Object target, String field) throws JMSException {
        try {
            return field(target, field).get(unwrap(target));
        } catch (IllegalAccessException e) {
            throw failure(e);
        }
    }

    static void write(Object target, String field, Object value) throws JMSException {
        try {
            field(target, field).set(unwrap(target), value);
        } catch (IllegalAccessException e) {
            throw failure(e);
        }
    }

    static JMSException failure(Throwable thrown) {
        Throwable cause = thrown instanceof InvocationTargetException call ? call.getTargetException() : thrown;
        if (is(cause.getClass(), MessageEOFException.class)) {
            return new MessageEOFException(cause.getMessage());
        }
        JMSException failure = cause instanceof LinkageError || cause instanceof ReflectiveOperationException
                ? new JMSException(
                        "--client-jar must name the other broker's client and its dependencies: " + cause,
                        ErrorCode.INVALID_ARGUMENT.name())
                : new JMSException(
                        "other broker: " + cause + (cause.getCause() == null ? "" : ": " + cause.getCause()));
        failure.initCause(cause);
        return failure;
    }
}

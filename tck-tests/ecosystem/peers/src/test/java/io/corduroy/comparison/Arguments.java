package io.corduroy.comparison;

import jakarta.jms.CompletionListener;
import jakarta.jms.ExceptionListener;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Topic;
import java.io.Serializable;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The edge values of each parameter. The first value is an ordinary one. */
final class Arguments {
    /** A value and how a call's name shows it. */
    record Argument(String label, Value value) {}

    /** Creates a value for one call. */
    interface Value {
        @Nullable
        Object in(Fixture fixture) throws JMSException;
    }

    /** The name of the property and of the map entry that subjects have. */
    static final String KEY = "key";

    /** One value of each property type, and a text that is no number. */
    static final List<Object> PROPERTY_VALUES = List.of("7", "text", true, (byte) 7, (short) 7, 7, 7L, 7.5f, 7.5);

    private static final Argument NULL = constant("null", null);
    private static final Argument EMPTY = constant("\"\"", "");
    private static final Argument QUEUE = new Argument("queue", f -> f.provider.session.createQueue("orders"));
    private static final Argument EMPTY_QUEUE = new Argument("queue", f -> f.provider.session.createQueue("empty"));
    private static final Argument TOPIC = new Argument("topic", Fixture::topic);
    private static final Argument FOREIGN_QUEUE = constant("foreign queue", (Queue) () -> "foreign.queue");
    private static final Argument FOREIGN_TOPIC = constant("foreign topic", (Topic) () -> "foreign.topic");

    private static final CompletionListener IGNORING = new CompletionListener() {
        @Override
        public void onCompletion(Message message) {}

        @Override
        public void onException(Message message, Exception exception) {}
    };

    private Arguments() {}

    /** The ordinary arguments, and each edge value of one parameter with ordinary values for the others. */
    static List<List<Argument>> of(Method method) throws JMSException {
        List<List<Argument>> values = new ArrayList<>();
        for (int i = 0; i < method.getParameterCount(); i++) {
            values.add(valuesOf(method, i));
        }
        List<Argument> ordinary = values.stream().map(each -> each.get(0)).toList();
        List<List<Argument>> lists = new ArrayList<>(List.of(ordinary));
        for (int i = 0; i < values.size(); i++) {
            for (Argument edge : values.get(i).subList(1, values.get(i).size())) {
                List<Argument> list = new ArrayList<>(ordinary);
                list.set(i, edge);
                lists.add(list);
            }
        }
        return lists;
    }

    private static List<Argument> valuesOf(Method method, int index) throws JMSException {
        Argument queue = method.getName().equals("send") ? QUEUE : EMPTY_QUEUE;
        return switch (method.getParameterTypes()[index].getSimpleName()) {
            case "boolean" -> constants(false, true);
            case "byte" -> constants((byte) 7, Byte.MIN_VALUE);
            case "short" -> constants((short) 7, Short.MIN_VALUE);
            case "char" -> constants('c', Character.MAX_VALUE);
            case "int" -> with(constants(1, 0, 2, -1, 10), constant("MAX", Integer.MAX_VALUE));
            case "long" ->
                with(constants(60_000L, 0L, -1L), constant("MIN", Long.MIN_VALUE), constant("MAX", Long.MAX_VALUE));
            case "float" -> constants(7.5f, Float.NaN);
            case "double" -> constants(7.5, Double.NEGATIVE_INFINITY);
            case "String" -> textsOf(method, index);
            case "byte[]" ->
                List.of(
                        new Argument("bytes", f -> new byte[] {'a', 'b', 'c'}),
                        new Argument("binary", f -> new byte[] {-1, 0, -128}),
                        constant("no bytes", new byte[0]),
                        NULL);
            case "Object" ->
                with(
                        constants(PROPERTY_VALUES.toArray()),
                        NULL,
                        constant("character", 'c'),
                        constant("bytes", new byte[] {7}),
                        constant("list", new ArrayList<>(List.of(7))),
                        constant("object", new Object()));
            case "Serializable" ->
                with(constants("text"), NULL, constant("unserializable", new ArrayList<>(List.of(new Object()))));
            case "Map" ->
                List.of(
                        constant("map", Map.of(KEY, 7)),
                        constant("empty map", Map.of()),
                        constant("map of object", Map.of(KEY, new Object())),
                        NULL);
            case "Class" ->
                with(
                        Stream.of(String.class, Object.class, Serializable.class, byte[].class, Map.class, Long.class)
                                .map(type -> constant(type.getSimpleName(), type))
                                .toList(),
                        NULL);
            case "Destination" -> List.of(queue, TOPIC, NULL, FOREIGN_QUEUE, FOREIGN_TOPIC);
            case "Queue" -> List.of(queue, NULL, FOREIGN_QUEUE);
            case "Topic" -> List.of(TOPIC, NULL, FOREIGN_TOPIC);
            case "Message" -> List.of(new Argument("message", Fixture::message), NULL);
            case "MessageListener" -> List.of(constant("listener", (MessageListener) message -> {}), NULL);
            case "ExceptionListener" -> List.of(constant("listener", (ExceptionListener) exception -> {}), NULL);
            case "CompletionListener" -> List.of(constant("listener", IGNORING), constant("null listener", null));
            case "ServerSessionPool" -> List.of(constant("pool", emptyPool()), NULL);
            default -> throw new AssertionError("no values for parameter " + index + " of " + method);
        };
    }

    static ServerSessionPool emptyPool() {
        return () -> {
            throw new JMSException("the pool has no sessions");
        };
    }

    /** The API's class files have no parameter names, so a text's role follows from its method and position. */
    private static List<Argument> textsOf(Method method, int index) throws JMSException {
        String name = method.getName();
        if (index == 0 && (name.matches(".*[pP]roperty.*") || method.getDeclaringClass() == MapMessage.class)) {
            return with(constants(KEY, "other"), NULL, EMPTY);
        }
        boolean isSubscription = index == 1 && name.matches("create(Shared|Durable).*");
        if (isSubscription || name.matches("createQueue|createTopic|unsubscribe|setClientID")) {
            return List.of(new Argument("name", f -> f.name), NULL, EMPTY);
        }
        if (name.matches("create.*(Consumer|Subscriber|Receiver|Browser)")) {
            return List.of(constant("selector", "a = 1"), NULL, EMPTY, constant("bad selector", "a ="));
        }
        if (method.getDeclaringClass().getSimpleName().endsWith("Factory")) {
            return with(constants("text"), NULL, EMPTY);
        }
        return with(
                constants("text"),
                NULL,
                EMPTY,
                constant("Unicode", "é\0" + Character.toString(0x1F600)),
                constant("long text", "x".repeat(70_000)));
    }

    private static Argument constant(String label, @Nullable Object value) {
        return new Argument(label, f -> value);
    }

    private static List<Argument> constants(Object... values) throws JMSException {
        List<Argument> arguments = new ArrayList<>();
        for (Object value : values) {
            arguments.add(constant(Outcomes.describe(value), value));
        }
        return arguments;
    }

    private static List<Argument> with(List<Argument> first, Argument... more) {
        return Stream.concat(first.stream(), Stream.of(more)).toList();
    }
}

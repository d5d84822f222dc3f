package io.corduroy.comparison;

import io.corduroy.comparison.Arguments.Argument;
import io.corduroy.comparison.Subjects.Subject;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.QueueBrowser;
import jakarta.jms.StreamMessage;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Generates the calls of each method of each subject with each list of arguments. */
final class MethodCalls {
    private static final Pattern MAY_BLOCK = Pattern.compile(
            ".*receive(Body)?\\(.*(stopped|empty|with listener)]|.*getEnumeration.*(stopped|listener)]");

    private static final Pattern NEEDS_PREFETCH = Pattern.compile(".*receive.*(NoWait|-1L|MIN).*open]");

    private MethodCalls() {}

    static Map<Method, List<Call>> byMethod() throws JMSException {
        Map<Method, List<Call>> calls = new TreeMap<>(Comparator.comparing(Method::toString));
        for (Subject subject : Subjects.all()) {
            for (Method method : subject.type().getMethods()) {
                if (subject.methods().test(method)) {
                    List<List<Argument>> lists = Arguments.of(method);
                    for (List<Argument> arguments : needsEdgeValues(subject, method) ? lists : lists.subList(0, 1)) {
                        calls.computeIfAbsent(method, m -> new ArrayList<>()).add(call(subject, method, arguments));
                    }
                }
            }
        }
        return calls;
    }

    /** The many accessors of a JMSProducer do not reach the broker, so they get edge values only while it is open. */
    private static boolean needsEdgeValues(Subject subject, Method method) {
        boolean isAccessor =
                subject.type() == JMSProducer.class && !method.getName().equals("send");
        return !subject.state().matches(isAccessor ? "holding.*|stopped|closed|listener" : "holding.*");
    }

    private static Call call(Subject subject, Method method, List<Argument> arguments) {
        String labels = arguments.stream().map(Argument::label).collect(Collectors.joining(", "));
        String name =
                "%s.%s(%s) [%s]".formatted(subject.type().getSimpleName(), method.getName(), labels, subject.state());
        boolean ownConnection =
                (subject.type() == Connection.class && subject.state().equals("closed"))
                        || method.getName().matches("close|stop|setClientID|setExceptionListener")
                        || name.matches(".*(Durable|Shared).*topic, (null|\"\").*"); // these names need a new client ID
        return new Call(name, ownConnection, f -> {
            Object target;
            try {
                target = Objects.requireNonNull(subject.create().in(f));
            } catch (JMSException | RuntimeException e) {
                return Outcomes.UNAVAILABLE;
            }
            @Nullable Object[] values = new Object[arguments.size()];
            for (int i = 0; i < values.length; i++) {
                values[i] = arguments.get(i).value().in(f);
            }
            if (NEEDS_PREFETCH.matcher(name).matches()) {
                Thread.sleep(f.waitMs / 10); // the API cannot tell whether the message has reached the client
            }
            Callable<String> direct = () -> invoke(f, subject, target, method, values);
            Callable<String> action = MAY_BLOCK.matcher(name).matches() ? () -> f.unlessBlocked(direct) : direct;
            return subject.state().equals(Subjects.LISTENER) ? f.inListener(action) : action.call();
        });
    }

    private static String invoke(Fixture f, Subject subject, Object target, Method method, @Nullable Object[] values)
            throws Exception {
        Object result = method.invoke(target, values);
        if (result instanceof AutoCloseable resource) {
            f.closing(resource);
        }
        if (method.getName().matches("set.*|write.*")) {
            return "then "
                    + Outcomes.of(() -> subject.state().equals(Subjects.SENT)
                            ? afterSend(f, target, method, values)
                            : readBack(subject.type(), target, method, values));
        }
        // Classic's browser is also an enumeration.
        return method.getReturnType() == void.class || method.getReturnType() == QueueBrowser.class
                ? Outcomes.OK
                : Outcomes.describe(result);
    }

    private static String afterSend(Fixture f, Object target, Method setter, @Nullable Object[] values)
            throws Exception {
        if (target instanceof Message message && !setter.getName().equals("setJMSDeliveryTime")) {
            return readBack(setter.getDeclaringClass(), f.provider.echo(message), setter, values);
        }
        MessageConsumer consumer = f.session().createConsumer(f.queue());
        if (target instanceof Message message) {
            f.provider.producer.send(f.queue(), message); // Artemis holds it back until that time
        } else if (target instanceof JMSProducer producer) {
            producer.send(f.queue(), f.message());
        } else {
            ((MessageProducer) target).send(f.message());
        }
        Message received = consumer.receive(f.waitMs);
        if (received == null) {
            return "not delivered";
        }
        return switch (setter.getName()) {
            case "setDeliveryMode" -> Outcomes.describe(received.getJMSDeliveryMode());
            case "setPriority" -> Outcomes.describe(received.getJMSPriority());
            case "setDisableMessageID" -> Outcomes.describe(received.getJMSMessageID());
            case "setDisableMessageTimestamp" -> Outcomes.describe(received.getJMSTimestamp());
            case "setTimeToLive", "setDeliveryDelay" -> "delivered";
            default -> readBack(Message.class, received, setter, values);
        };
    }

    /** Reads what a setter or a writer has stored. */
    private static String readBack(Class<?> type, Object target, Method setter, @Nullable Object[] values)
            throws Exception {
        if (setter.getName().endsWith("Property")) {
            return Outcomes.describe(
                    type.getMethod("getObjectProperty", String.class).invoke(target, values[0]));
        } else if (target instanceof MapMessage map) {
            return Outcomes.describe(map.getObject((String) values[0]));
        } else if (target instanceof StreamMessage stream) {
            stream.reset();
            return Outcomes.describe(stream.readObject());
        } else if (target instanceof BytesMessage bytes) {
            bytes.reset();
            byte[] body = new byte[(int) bytes.getBodyLength()];
            bytes.readBytes(body);
            return Outcomes.describe(body);
        }
        return Outcomes.describe(
                type.getMethod("g" + setter.getName().substring(1)).invoke(target));
    }
}

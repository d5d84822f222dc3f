package io.corduroy.comparison;

import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.Topic;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes results and exceptions in words that do not depend on the provider, the time or generated names. */
final class Outcomes {
    static final String OK = "ok";

    /** The provider cannot create the object whose method is to be called. */
    static final String UNAVAILABLE = "unavailable";

    private static final Pattern FRESH_NAME = Pattern.compile("fresh\\d+");
    private static final Pattern GENERATED_ID = Pattern.compile("ID:.{8,}|.*\\p{XDigit}{8}-\\p{XDigit}{4}-.*");
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);

    private Outcomes() {}

    /** The action's result, or the nearest standard class of its exception. */
    static String of(Callable<String> action) {
        try {
            return action.call();
        } catch (Exception e) {
            Throwable thrown = e instanceof InvocationTargetException ? Objects.requireNonNull(e.getCause()) : e;
            Class<?> type = thrown.getClass();
            while (!type.getName().startsWith("java") && !type.getName().startsWith("jakarta")) {
                type = type.getSuperclass();
            }
            if (thrown instanceof IndexOutOfBoundsException) {
                return "IndexOutOfBoundsException";
            }
            return type == IllegalStateException.class ? type.getName() : type.getSimpleName();
        }
    }

    static String describe(@Nullable Object value) throws JMSException {
        if (value == null || value instanceof Boolean || value instanceof Integer) {
            return String.valueOf(value);
        } else if (value instanceof String text) {
            return '"' + plain(text) + '"';
        } else if (value instanceof Long number) {
            return isNow(number) ? "now" : number + "L";
        } else if (value instanceof Number || value instanceof Character) {
            return value.getClass().getSimpleName().toLowerCase(Locale.ROOT) + " " + plain(value.toString());
        } else if (value instanceof byte[] bytes) {
            return bytes.length > 32 ? bytes.length + " bytes" : Arrays.toString(bytes);
        } else if (value instanceof Queue queue) {
            return value instanceof TemporaryQueue ? "temporary queue" : "queue " + describe(queue.getQueueName());
        } else if (value instanceof Topic topic) {
            return value instanceof TemporaryTopic ? "temporary topic" : "topic " + describe(topic.getTopicName());
        } else if (value instanceof Enumeration<?> elements) {
            return describe(Collections.list(elements));
        } else if (value instanceof Map<?, ?> map) {
            return describe(map.entrySet());
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return describe(entry.getKey()) + "=" + describe(entry.getValue());
        } else if (value instanceof Collection<?> elements) {
            List<String> described = new ArrayList<>();
            for (Object element : elements) {
                described.add(describe(element));
            }
            Collections.sort(described);
            return described.toString();
        } else if (value instanceof Session session) {
            return "mode " + session.getAcknowledgeMode();
        } else if (value instanceof JMSContext context) {
            return "mode " + context.getSessionMode();
        }
        return value instanceof Message ? "message" : OK;
    }

    private static boolean isNow(long timeMs) {
        return Math.abs((double) timeMs - System.currentTimeMillis()) < HOUR_MS;
    }

    private static String plain(String text) {
        if (text.length() > 200) {
            return text.length() + " characters";
        }
        if (text.matches("\\d{13}") && isNow(Long.parseLong(text))) {
            return "now";
        }
        if (GENERATED_ID.matcher(text).matches()) {
            return "generated";
        }
        return FRESH_NAME
                .matcher(text)
                .replaceAll("name")
                .chars()
                .mapToObj(c -> c < ' ' || c > '~' ? "\\u%04x".formatted(c) : Character.toString(c))
                .collect(Collectors.joining());
    }
}

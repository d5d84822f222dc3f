package io.corduroy.cli.message;

import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Formats a message as a row: headers, properties and a text preview of the body. */
final class MessageRow {

    static final List<String> COLUMNS = List.of(
            "id",
            "timestamp",
            "priority",
            "persistent",
            "deliveries",
            "expires",
            "correlation",
            "type",
            "properties",
            "body");

    private static final int EXCERPT = 60;

    private MessageRow() {}

    static Map<String, Object> of(Message message, boolean json) throws JMSException {
        Map<String, Object> row = json ? jsonHeaders(message) : headers(message);
        String body = MessageBody.preview(message);
        row.put("body", json ? body : excerpt(body));
        return row;
    }

    /** All columns except the body. */
    static Map<String, Object> headers(Message message) throws JMSException {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("id", Objects.toString(message.getJMSMessageID(), ""));
        row.put("timestamp", time(message.getJMSTimestamp()));
        row.put("priority", message.getJMSPriority());
        row.put("persistent", message.getJMSDeliveryMode() == DeliveryMode.PERSISTENT);
        row.put("deliveries", deliveries(message));
        row.put("expires", time(message.getJMSExpiration()));
        row.put("correlation", Objects.toString(message.getJMSCorrelationID(), ""));
        row.put("type", Objects.toString(message.getJMSType(), ""));
        row.put("properties", properties(message));
        return row;
    }

    /** Like {@link #headers}, with the properties also as a JSON object that programs can parse. */
    static Map<String, Object> jsonHeaders(Message message) throws JMSException {
        Map<String, Object> row = headers(message);
        row.put("property-map", propertyValues(message));
        return row;
    }

    private static Map<String, @Nullable Object> propertyValues(Message message) throws JMSException {
        Map<String, @Nullable Object> values = new TreeMap<>();
        Enumeration<?> names = message.getPropertyNames();
        for (Object name : Collections.list(names)) {
            values.put(name.toString(), message.getObjectProperty(name.toString()));
        }
        values.remove("JMSXDeliveryCount");
        return values;
    }

    private static String properties(Message message) throws JMSException {
        List<String> properties = new ArrayList<>();
        propertyValues(message).forEach((name, value) -> properties.add(name + "=" + value));
        Collections.sort(properties);
        return String.join(", ", properties);
    }

    private static Object deliveries(Message message) throws JMSException {
        return message.propertyExists("JMSXDeliveryCount") ? message.getIntProperty("JMSXDeliveryCount") : "";
    }

    private static String excerpt(String body) {
        String line = body.replaceAll("\\p{Cntrl}+", " ");
        return line.length() <= EXCERPT ? line : line.substring(0, EXCERPT - 1) + "…";
    }

    private static String time(long ms) {
        return ms == 0 ? "" : Instant.ofEpochMilli(ms).toString();
    }
}

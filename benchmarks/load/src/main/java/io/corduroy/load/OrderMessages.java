package io.corduroy.load;

import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Messages as services exchange them: JSON text, two headers and nine properties, three of which hold the {@link Letter}. */
final class OrderMessages {
    private static final String[] TENANTS = {"north", "south", "east", "west", "overseas"};

    private OrderMessages() {}

    static TextMessage create(Session session, Letter letter, int bodyBytes) throws JMSException {
        TextMessage message = session.createTextMessage(JsonOrders.text(bodyBytes, letter.number()));
        String trace = Long.toHexString(letter.dueNs() * 0x9E3779B97F4A7C15L);
        message.setJMSCorrelationID("order-" + trace);
        message.setJMSType("OrderPlaced");
        message.setStringProperty("_type", "com.example.orders.OrderPlaced");
        message.setStringProperty("contentType", "application/json");
        message.setStringProperty("traceparent", "00-" + trace + trace + "-" + trace + "-01");
        message.setStringProperty("tenant", TENANTS[(int) (letter.number() % TENANTS.length)]);
        message.setBooleanProperty("express", letter.number() % 7 == 0);
        message.setDoubleProperty("amount", letter.number() % 50_000 / 100.0);
        message.setIntProperty("producer", letter.producer());
        message.setLongProperty("number", letter.number());
        message.setLongProperty("dueNs", letter.dueNs());
        return message;
    }

    /** Reads the text, and copies every header and property into a map, as Spring's header mapper does. */
    static Letter read(TextMessage message) throws JMSException {
        Map<String, @Nullable Object> all = new HashMap<>(32);
        all.put("correlationId", message.getJMSCorrelationID());
        all.put("destination", message.getJMSDestination());
        all.put("deliveryMode", message.getJMSDeliveryMode());
        all.put("expiration", message.getJMSExpiration());
        all.put("messageId", message.getJMSMessageID());
        all.put("priority", message.getJMSPriority());
        all.put("replyTo", message.getJMSReplyTo());
        all.put("timestamp", message.getJMSTimestamp());
        all.put("type", message.getJMSType());
        for (Enumeration<?> names = message.getPropertyNames(); names.hasMoreElements(); ) {
            String name = (String) names.nextElement();
            all.put(name, message.getObjectProperty(name));
        }
        if (message.getText().isEmpty()
                || !(all.get("producer") instanceof Integer producer
                        && all.get("number") instanceof Long number
                        && all.get("dueNs") instanceof Long dueNs)) {
            throw new IllegalArgumentException("a message was not sent by this benchmark: " + all);
        }
        return new Letter(producer, number, dueNs);
    }
}

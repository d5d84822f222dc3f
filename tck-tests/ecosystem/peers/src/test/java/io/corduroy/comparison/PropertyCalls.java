package io.corduroy.comparison;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Generates calls that set and read each reserved or unusual property name with each type. */
final class PropertyCalls {
    private static final List<String> DEFINED = List.of(
            "JMSXGroupID",
            "JMSXGroupSeq",
            "JMSXUserID",
            "JMSXAppID",
            "JMSXDeliveryCount",
            "JMSXProducerTXID",
            "JMSXConsumerTXID",
            "JMSXRcvTimestamp",
            "JMSXState");
    private static final List<String> HEADERS = List.of(
            "JMSDestination",
            "JMSDeliveryMode",
            "JMSExpiration",
            "JMSDeliveryTime",
            "JMSPriority",
            "JMSMessageID",
            "JMSTimestamp",
            "JMSCorrelationID",
            "JMSReplyTo",
            "JMSType",
            "JMSRedelivered");
    private static final List<String> UNUSUAL = List.of(
            "JMSXOther", "JMS_Other", "JMSOther", "$a", "é", "a-b", "a.b", "a b", "1a", "NULL", "and", "ESCAPE");

    private PropertyCalls() {}

    static List<Call> all() throws JMSException {
        List<@Nullable Object> values = new ArrayList<>(Arguments.PROPERTY_VALUES);
        values.addAll(Arrays.asList(null, "", 0, -1, Long.MAX_VALUE));
        List<Call> calls = new ArrayList<>();
        for (String name :
                Stream.of(DEFINED, HEADERS, UNUSUAL).flatMap(List::stream).toList()) {
            String prefix = (HEADERS.contains(name) ? "header " : "property ") + name;
            for (boolean sent : List.of(false, true)) {
                String state = sent ? " [received]" : " [new]";
                for (Object value : values) {
                    calls.add(new Call(prefix + " = " + Outcomes.describe(value) + state, false, f -> {
                        Message message = f.message();
                        set(message, name, value);
                        return "then "
                                + Outcomes.of(() -> Outcomes.describe(
                                        (sent ? f.provider.echo(message) : message).getObjectProperty(name)));
                    }));
                }
                for (String getter : List.of(
                        "propertyExists",
                        "getObjectProperty",
                        "getStringProperty",
                        "getIntProperty",
                        "getLongProperty")) {
                    calls.add(new Call(prefix + " unset, " + getter + state, false, f -> {
                        Message message = sent ? f.provider.echo(f.message()) : f.message();
                        return Outcomes.describe(
                                Message.class.getMethod(getter, String.class).invoke(message, name));
                    }));
                }
            }
        }
        for (String name : List.of("JMSType", "JMSCorrelationID")) {
            calls.add(new Call("header " + name + " set as a property [received]", false, f -> {
                Message message = f.message();
                message.setStringProperty(name, "text");
                return Outcomes.describe(Message.class.getMethod("get" + name).invoke(f.provider.echo(message)));
            }));
            calls.add(new Call("header " + name + " read as a property [received]", false, f -> {
                Message message = f.message();
                Message.class.getMethod("set" + name, String.class).invoke(message, "text");
                return Outcomes.describe(f.provider.echo(message).getStringProperty(name));
            }));
        }
        return calls;
    }

    /** Prefers the typed setters, in which Artemis handles the group properties. */
    private static void set(Message message, String name, @Nullable Object value) throws JMSException {
        if (value instanceof String text) {
            message.setStringProperty(name, text);
        } else if (value instanceof Integer number) {
            message.setIntProperty(name, number);
        } else {
            message.setObjectProperty(name, value);
        }
    }
}

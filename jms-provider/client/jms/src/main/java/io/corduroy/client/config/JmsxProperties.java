package io.corduroy.client.config;

import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.SenderProperties;
import io.corduroy.protocol.value.NearestName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The optional JMSX properties (Jakarta Messaging 3.1, 3.5.9) that a connection sets. None by default, since the
 * sender's properties add bytes to each message. JMSXState, meant for message warehouses, is never set.
 *
 * @param names the selected properties
 */
public record JmsxProperties(Set<String> names) {
    public static final String RECEIVE_TIMESTAMP = "JMSXRcvTimestamp";
    public static final String CONSUMER_TXID = "JMSXConsumerTXID";

    private static final List<String> KNOWN = known();
    private static final String ALL = "all";

    private static List<String> known() {
        List<String> all = new ArrayList<>(SenderProperties.ALL);
        all.addAll(List.of(RECEIVE_TIMESTAMP, CONSUMER_TXID));
        return List.copyOf(all);
    }

    /**
     * Parses the option: comma-separated names, or {@code all}.
     *
     * @throws IllegalArgumentException if a name is unknown
     */
    static JmsxProperties of(String option) {
        Set<String> names = new LinkedHashSet<>();
        for (String each : option.split(",", -1)) {
            String name = each.strip();
            if (name.equals(ALL)) {
                names.addAll(KNOWN);
            } else if (KNOWN.contains(name)) {
                names.add(name);
            } else if (!name.isEmpty()) {
                throw new IllegalArgumentException("option jmsxProperties has \"" + name + "\""
                        + NearestName.hint(name, KNOWN) + "; known are all, " + String.join(", ", KNOWN));
            }
        }
        return new JmsxProperties(names);
    }

    /** The names of the properties that a connection sets. */
    public Set<String> filledIn(Sender sender) {
        Set<String> all = new LinkedHashSet<>(names);
        if (sender.required()) {
            all.add(SenderProperties.USER_ID);
        }
        return all;
    }

    private boolean has(String name) {
        return names.contains(name);
    }

    /** The properties that identify a message's sender. */
    public Map<String, String> ofSender(Sender sender, String clientId, String transaction) {
        if (names.isEmpty() && !sender.required()) {
            return Map.of();
        }
        Map<String, String> values = new LinkedHashMap<>();
        boolean saysUser = has(SenderProperties.USER_ID) || sender.required();
        put(values, SenderProperties.USER_ID, saysUser, sender.user());
        put(values, SenderProperties.APP_ID, has(SenderProperties.APP_ID), clientId);
        put(values, SenderProperties.PRODUCER_TXID, has(SenderProperties.PRODUCER_TXID), transaction);
        return values;
    }

    /** The properties that describe a delivery. */
    public Map<String, Object> ofDelivery(long nowMs, String transaction) {
        if (names.isEmpty()) {
            return Map.of();
        }
        Map<String, Object> values = new LinkedHashMap<>();
        if (has(RECEIVE_TIMESTAMP)) {
            values.put(RECEIVE_TIMESTAMP, nowMs);
        }
        if (has(CONSUMER_TXID) && !transaction.isEmpty()) {
            values.put(CONSUMER_TXID, transaction);
        }
        return values;
    }

    private static void put(Map<String, String> values, String name, boolean requested, String value) {
        if (requested && !value.isEmpty()) {
            values.put(name, value);
        }
    }

    /**
     * The sender's identity as reported by the broker.
     *
     * @param user empty if the connection is not authenticated
     * @param required whether every message must carry JMSXUserID
     * @param verified whether the broker rejects any other JMSXUserID
     */
    public record Sender(String user, boolean required, boolean verified) {
        public static Sender of(ServerFrame.Welcome welcome) {
            boolean named = !welcome.user().isEmpty();
            return new Sender(welcome.user(), named && welcome.userIdRequired(), named || welcome.userIdRequired());
        }
    }
}

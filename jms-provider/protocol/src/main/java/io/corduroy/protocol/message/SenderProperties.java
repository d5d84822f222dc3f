package io.corduroy.protocol.message;

import java.util.List;

/**
 * Names of the properties that the client sets on send, if configured (Jakarta Messaging 3.1, 3.5.9). The broker
 * rejects a message whose {@link #USER_ID} differs from its sender.
 */
public final class SenderProperties {
    /** The authenticated user. */
    public static final String USER_ID = "JMSXUserID";

    /** The sending application: the client identifier of its connection. */
    public static final String APP_ID = "JMSXAppID";

    /** The transaction in which the message was sent. */
    public static final String PRODUCER_TXID = "JMSXProducerTXID";

    /** All of them. */
    public static final List<String> ALL = List.of(USER_ID, APP_ID, PRODUCER_TXID);

    private SenderProperties() {}
}

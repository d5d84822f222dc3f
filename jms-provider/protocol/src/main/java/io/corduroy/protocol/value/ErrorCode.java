package io.corduroy.protocol.value;

/**
 * Why a request was rejected. Wire numbers are never reused, and an unknown number is read as {@link #INTERNAL}. Only
 * the client maps codes to JMS exceptions.
 */
public enum ErrorCode {
    /** Internal server error; see the server log. */
    INTERNAL(1),
    /** Protocol violation, such as a request for a session that was never opened. */
    PROTOCOL(2),
    /** Client and server have no protocol version in common, or the feature needs a higher cluster level. */
    UNSUPPORTED_VERSION(3),
    /** Wrong user name, password or access token, or anonymous access is disabled. */
    AUTHENTICATION_FAILED(4),
    /** The operation is not permitted for this user or anonymous client. */
    NOT_AUTHORIZED(5),
    /** The client identifier is in use by another connection (Jakarta Messaging 3.1, 6.1.2). */
    CLIENT_ID_IN_USE(6),
    /** The destination does not exist and may not be created automatically, or was deleted. */
    DESTINATION_UNKNOWN(7),
    /** A destination of that name exists with other properties, or the name is not allowed. */
    DESTINATION_CONFLICT(8),
    /** The destination or subscription is still in use. */
    IN_USE(9),
    /** The subscription does not exist. */
    SUBSCRIPTION_UNKNOWN(10),
    /** The name is used by a subscription of another kind, topic or selector with active consumers (4.2, 8.3). */
    SUBSCRIPTION_CONFLICT(11),
    /** The selector is invalid; the error message gives the position. */
    INVALID_SELECTOR(12),
    /** A limit of bytes, messages, connections or the disk is reached; retry later. */
    RESOURCE_EXHAUSTED(13),
    /** The message is larger than the configured maximum. */
    MESSAGE_TOO_LARGE(14),
    /** The transaction was rolled back: it timed out, its state was lost, or its coordinator aborted it. */
    TRANSACTION_ROLLED_BACK(15),
    /** No such transaction. */
    TRANSACTION_UNKNOWN(16),
    /** This node is not the partition's leader; the client retries at the current leader. */
    NOT_LEADER(17),
    /** The partition is offline on this node after a storage failure; retry later. */
    PARTITION_FAILED(18),
    /** The session does not hold this delivery, or the message was not found. */
    DELIVERY_UNKNOWN(19),
    /** An argument is invalid; the error message names it. */
    INVALID_ARGUMENT(20),
    /** The node is shutting down. */
    SHUTTING_DOWN(21),
    /** The partition does not know this producer; the client must reopen it. */
    PRODUCER_UNKNOWN(22),
    /** The data was restored from a backup, or the cluster recovered, after this connection used it; open a new one. */
    RESTORED(23),
    /** The destination is full and its policy is {@code block}; the client waits for room and sends again. */
    SEND_BLOCKED(24),
    /** The access token has expired, or a renewed one has other groups; the client reconnects with a current token. */
    TOKEN_OUTDATED(25),
    /** The password waits for its check, whose result the node keeps; the client asks again. */
    LOGIN_PENDING(26);

    private static final ErrorCode[] BY_NUMBER = byNumber();

    private final int number;

    ErrorCode(int number) {
        this.number = number;
    }

    /**
     * The number on the wire.
     *
     * @return 1 to 127
     */
    public int number() {
        return number;
    }

    /** Whether the error is transient, so that a retry on this or another node can succeed. */
    public boolean passes() {
        return this == NOT_LEADER
                || this == PARTITION_FAILED
                || this == SHUTTING_DOWN
                || this == TOKEN_OUTDATED
                || this == LOGIN_PENDING;
    }

    /**
     * The code of a number, {@link #INTERNAL} for numbers of a later version.
     *
     * @param number as read from the wire
     * @return never null
     */
    public static ErrorCode of(int number) {
        return number > 0 && number < BY_NUMBER.length ? BY_NUMBER[number] : INTERNAL;
    }

    private static ErrorCode[] byNumber() {
        ErrorCode[] codes = new ErrorCode[values().length + 1];
        for (ErrorCode code : values()) {
            codes[code.number] = code;
        }
        codes[0] = INTERNAL;
        return codes;
    }
}

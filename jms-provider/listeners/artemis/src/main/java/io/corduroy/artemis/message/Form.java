package io.corduroy.artemis.message;

/**
 * How a body travels to a client. The client discards a body that arrives in chunks at its next receive, and when its consumer
 * closes, so only a message that Artemis would send in chunks may have that form.
 */
public enum Form {
    /** In one packet. */
    WHOLE(0),
    /** Behind the message, so that the client can stream it. */
    CHUNKS(1),
    /** Deflated, in one packet. */
    DEFLATED(2);

    /** Artemis turns a message into a large one from about half of this size on, unless it has arrived over AMQP. */
    private static final int MAX_WHOLE_BYTES = 1 << 20;

    /** It is stored. */
    final byte code;

    Form(int code) {
        this.code = (byte) code;
    }

    static Form of(byte code) {
        return code == CHUNKS.code ? CHUNKS : code == DEFLATED.code ? DEFLATED : WHOLE;
    }

    /** The form of a message that has none stored. */
    static Form ofSize(int bodyBytes) {
        return bodyBytes > MAX_WHOLE_BYTES ? CHUNKS : WHOLE;
    }
}

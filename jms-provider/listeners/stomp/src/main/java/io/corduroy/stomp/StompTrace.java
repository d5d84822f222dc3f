package io.corduroy.stomp;

import io.corduroy.server.trace.FrameText;
import io.corduroy.server.trace.FrameTrace;
import java.util.List;
import java.util.StringJoiner;

/** Traces STOMP's frames. Other headers than those listed may be a message's properties or credentials. */
final class StompTrace {
    static final FrameTrace<StompFrame> FRAMES = new FrameTrace<>("stomp", StompTrace::text);

    private static final List<String> HEADERS = List.of(
            "accept-version",
            "version",
            "heart-beat",
            "client-id",
            "destination",
            "id",
            "subscription",
            "message-id",
            "ack",
            "activemq.prefetchSize",
            "prefetch-count",
            "persistent",
            "redelivered",
            "transaction",
            "receipt",
            "receipt-id");

    /** These carry an application's properties, which may have any of the names above. */
    private static final List<String> OF_SEND = List.of("destination", "persistent", "transaction", "receipt");

    private static final List<String> OF_MESSAGE =
            List.of("destination", "subscription", "message-id", "ack", "redelivered");

    private StompTrace() {}

    /** The parser accepts only capital letters as a command. */
    private static String text(StompFrame frame) {
        StringJoiner fields = new StringJoiner(" ", "(", ")").setEmptyValue("");
        List<String> shown = switch (frame.command()) {
            case "SEND" -> OF_SEND;
            case "MESSAGE" -> OF_MESSAGE;
            default -> HEADERS;
        };
        for (String name : shown) {
            if (frame.headers().containsKey(name)) {
                fields.add(name + "=" + FrameText.quoted(frame.text(name)));
            }
        }
        if (frame.body().hasRemaining()) {
            fields.add("body=" + frame.body().remaining() + "B");
        }
        return frame.command() + fields;
    }
}

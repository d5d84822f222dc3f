package io.corduroy.cli.protocols;

import jakarta.jms.JMSException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A client that has subscribed to the stream. A message is its fields, as the manual's table writes them. */
interface Endpoint extends AutoCloseable {
    String STREAM = "events";
    int WAIT_MS = 30_000;

    /** A client that also has queues. */
    interface WithQueues extends Endpoint {
        /** Sends a request with a temporary reply queue, and returns the correlation ID that the reply must have. */
        Object request(String queue) throws Exception;

        /** Replies "pong" to one request, with its correlation ID or else its message ID. */
        void serve(String queue) throws Exception;

        /** The reply's text and correlation ID. */
        List<Object> reply() throws Exception;
    }

    String column();

    void publish(Map<String, String> fields) throws Exception;

    Map<String, String> next() throws Exception;

    @Override
    void close() throws IOException, JMSException;

    static void put(Map<String, String> fields, String name, @Nullable Object value) {
        if (value != null) {
            fields.put(name, show(value));
        }
    }

    static Object parse(String text) {
        return Stream.<Object>of(5, Map.of("a", "b"), List.of("a"))
                .filter(value -> show(value).equals(text))
                .findFirst()
                .orElse(text);
    }

    private static String show(Object value) {
        return value instanceof Integer ? "int " + value : value.toString();
    }
}

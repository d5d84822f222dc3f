package io.corduroy.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.corduroy.comparison.Letter.Body;
import io.corduroy.comparison.Letter.Correlation;
import io.corduroy.harness.Await;
import io.corduroy.harness.StompClient;
import io.corduroy.harness.StompClient.Frame;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An application that speaks STOMP, with the headers that Artemis needs for a queue. It awaits each receipt. */
final class StompParty implements Party {
    private final StompClient client;

    StompParty(int port) throws IOException {
        client = new StompClient(port).connect("1.2");
    }

    @Override
    public void send(String queue, Letter letter, boolean inNewSession) throws IOException {
        byte[] body = letter.body() == Body.TEXT ? letter.text().getBytes(UTF_8) : letter.bytes();
        List<String> headers = new ArrayList<>(List.of(
                "destination:" + queue,
                "destination-type:ANYCAST",
                "persistent:" + letter.persistent(),
                "priority:" + letter.priority()));
        if (letter.body() == Body.BYTES) {
            headers.add("content-length:" + body.length);
        }
        if (letter.correlation() == Correlation.TEXT) {
            headers.add("correlation-id:" + letter.correlationText());
        }
        letter.properties().forEach((name, value) -> headers.add(name + ":" + value));
        Frame response = client.tryRequest("SEND", body, headers.toArray(String[]::new));
        if (!response.command().equals("RECEIPT")) {
            throw new IOException(response.header("message"));
        }
    }

    @Override
    public Inbox open(String queue, @Nullable String selector) throws IOException {
        client.subscribe(queue, "subscription-type:ANYCAST");
        return new Inbox() {
            @Override
            public @Nullable Arrival next(long waitMs) throws IOException {
                if (!Await.atMost(waitMs, client::hasFrame)) {
                    return null;
                }
                Frame frame = client.read();
                if (!frame.command().equals("MESSAGE")) {
                    throw new IOException(frame.header("message"));
                }
                return () -> fieldsOf(frame);
            }

            /** The subscription ends with the connection. */
            @Override
            public void close() {}
        };
    }

    /** A frame does not say whether its body is text, nor of what type a property is. */
    private static Map<String, String> fieldsOf(Frame frame) {
        Map<String, String> fields = new TreeMap<>();
        fields.put(Letter.BODY, Letter.describe(frame.body()));
        fields.put("persistent", frame.headers().getOrDefault("persistent", "false"));
        fields.put("priority", frame.header("priority"));
        String correlation = frame.header("correlation-id");
        fields.put(Letter.CORRELATION, correlation.isEmpty() ? "none" : "text " + correlation);
        frame.headers().forEach((name, value) -> {
            if (!List.of("persistent", "priority", "correlation-id").contains(name)) {
                fields.put(Letter.PROPERTY + name, Letter.describeValue(value));
            }
        });
        return fields;
    }

    @Override
    public void close() {
        try {
            client.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

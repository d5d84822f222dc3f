package io.corduroy.broker;

import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageBatch;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.stream.StreamCursor;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** A client of the stream "news". A message is written as "key=value"; "key" is a tombstone, and "=value" has no key. */
final class KeyedStream {
    final TestPartition partition;
    final TestClient client;
    final int id;

    /** Creates the stream with the given keys and values of settings, unless it exists. */
    KeyedStream(TestPartition partition, String... settings) {
        this.partition = partition;
        client = new TestClient(partition, "", false);
        client.attach();
        if (partition.engine.state().destination(TestClient.NEWS) == null) {
            Map<String, String> arguments = arguments(settings);
            arguments.put("stream", "true");
            client.done(client.admin("topic.create", arguments));
        }
        id = client.open(TestClient.NEWS);
    }

    static Map<String, String> arguments(String... keysAndValues) {
        Map<String, String> arguments = new HashMap<>(Map.of("name", "news"));
        for (int i = 0; i < keysAndValues.length; i += 2) {
            arguments.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return arguments;
    }

    static MessageFields fields(String message) {
        String[] parts = message.split("=", 2);
        MessageFields fields = new MessageFields();
        if (!parts[0].isEmpty()) {
            fields.groupId(parts[0]);
        }
        if (parts.length == 2) {
            fields.text(parts[1]);
        }
        return fields;
    }

    Destination destination() {
        return Objects.requireNonNull(partition.engine.state().destination(id));
    }

    void alter(String... settings) {
        client.done(client.admin("topic.alter", arguments(settings)));
    }

    ClientFrame.Append batch(List<MessageFields> messages) {
        List<ByteBuffer> encoded = messages.stream().map(MessageEncoder::encode).toList();
        ByteBuffer packed = ByteBuffer.allocate(
                encoded.stream().mapToInt(each -> 20 + each.remaining()).sum());
        encoded.forEach(each -> MessageBatch.put(packed, partition.nowMs, each));
        return new ClientFrame.Append(
                partition.number, client.nextRequest(), id, -1, -1, -1, packed.flip(), false, false);
    }

    ClientFrame.Append batch(String... messages) {
        return batch(List.of(messages).stream().map(KeyedStream::fields).toList());
    }

    ServerFrame.Appended append(String... messages) {
        return client.ask(batch(messages), ServerFrame.Appended.class);
    }

    SendDraft draft(long producer, String message) {
        return client.draft(producer, id, "").groupId(message.split("=", 2)[0]).message(fields(message));
    }

    /** Lets time pass in steps of a second. */
    void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            partition.advance(1_000);
        }
    }

    /** The messages by offset. */
    NavigableMap<Long, String> read() {
        TreeMap<Long, String> messages = new TreeMap<>();
        long offset = destination().startOffset();
        while (true) {
            ServerFrame.Fetched fetched = client.ask(
                    new ClientFrame.Read(partition.number, client.nextRequest(), id, 0, offset, 1 << 20, 0, ""),
                    ServerFrame.Fetched.class);
            StreamCursor cursor = new StreamCursor(fetched.messages(), fetched.offset());
            while (cursor.next()) {
                EncodedMessage message = EncodedMessage.of(cursor.message());
                boolean hasText = message.bodyType() == BodyType.TEXT && !message.hasNullText();
                messages.put(
                        cursor.offset(),
                        message.groupId().orElse("")
                                + (hasText ? "=" + message.text().orElseThrow() : ""));
            }
            if (fetched.count() == 0 && fetched.startOffset() <= offset) {
                return messages;
            }
            offset = Math.max(fetched.startOffset(), offset + fetched.count());
        }
    }

    List<String> messages() {
        return List.copyOf(read().values());
    }
}

package io.corduroy.broker;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.ServerFrame.Appended;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageBatch;
import io.corduroy.protocol.stream.StreamCursor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A client that appends texts to the stream "news" and reads them back. */
final class StreamAppender {
    final TestClient client;
    final int stream;

    StreamAppender(TestPartition partition) {
        this(partition, "");
    }

    StreamAppender(TestPartition partition, String user) {
        client = new TestClient(partition, "", false);
        client.user = user;
        client.attach();
        if (partition.engine.state().destination(TestClient.NEWS) == null) {
            client.done(client.admin("topic.create", Map.of("name", "news", "stream", "true")));
        }
        stream = client.open(TestClient.NEWS);
    }

    ClientFrame.Append batch(long producer, int epoch, int sequence, List<String> texts) {
        ByteBuffer packed = ByteBuffer.allocate(
                texts.stream().mapToInt(text -> 20 + text.length()).sum());
        texts.forEach(text -> MessageBatch.put(packed, 1_000, TestClient.text(text)));
        return new ClientFrame.Append(
                1, client.nextRequest(), stream, producer, epoch, sequence, packed.flip(), false, false);
    }

    /** Returns the status and the base offset. */
    String append(long producer, int epoch, int sequence, String... texts) {
        Appended response = client.ask(batch(producer, epoch, sequence, List.of(texts)), Appended.class);
        return response.status() + " " + response.baseOffset();
    }

    List<String> readAll() {
        List<String> texts = new ArrayList<>();
        ServerFrame.Fetched fetched;
        do {
            fetched = client.ask(
                    new ClientFrame.Read(1, client.nextRequest(), stream, 0, texts.size(), 1 << 20, 0, ""),
                    ServerFrame.Fetched.class);
            StreamCursor cursor = new StreamCursor(fetched.messages(), fetched.offset());
            while (cursor.next()) {
                texts.add(EncodedMessage.of(cursor.message()).text().orElseThrow());
            }
        } while (fetched.count() > 0);
        return texts;
    }
}

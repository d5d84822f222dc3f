package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.LogConfig;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the bytes that are read from the disk for streams that share a log. */
@Tag("slow")
class SharedLogReadsTest {
    private static final int LOG_BYTES = 24 << 20;
    private static final int MESSAGE_BYTES = 1_000;
    private static final ByteBuffer MESSAGE = TestClient.text("x".repeat(MESSAGE_BYTES));

    private final TestPartition partition = new TestPartition(
            BrokerConfig.builder().readAheadBytes(256 << 10).build(),
            LogConfig.durable().withSegmentBytes(8 << 20, 8 << 20).withCacheBytes(64 << 10, 8 << 20),
            1);
    private final TestClient client = TestClient.attached(partition);
    private final List<Stream> streams = new ArrayList<>();
    private int readsAtHalf;

    private static final class Stream {
        final int id;
        long end;
        long next;

        Stream(int id) {
            this.id = id;
        }
    }

    SharedLogReadsTest() {
        partition.checking = false;
    }

    private Stream create() {
        String name = "s" + streams.size();
        client.done(client.admin("topic.create", Map.of("name", name, "stream", "true")));
        Stream stream = new Stream(client.open(new DestinationName(DestinationName.Kind.TOPIC, name)));
        streams.add(stream);
        return stream;
    }

    private void append(Stream stream, int count) {
        ByteBuffer packed = ByteBuffer.allocate(count * (MessageBatch.ENTRY_HEAD_BYTES + MESSAGE.remaining()));
        for (int i = 0; i < count; i++) {
            MessageBatch.put(packed, 1_000, MESSAGE.slice());
        }
        client.tell(new ClientFrame.Append(1, client.nextRequest(), stream.id, -1, 0, 0, packed.flip(), false, false));
        stream.end += count;
    }

    /** Repeats a round of appends until the log is three times as long as its cache. */
    private void fill(Runnable round) {
        while (partition.log.endPosition() < LOG_BYTES) {
            round.run();
            partition.settle();
            client.received.clear();
        }
    }

    /** Reads the streams in turn, and returns the bytes read from the disk for each byte of their messages. */
    private double catchUp(List<Stream> read, boolean asKafka) {
        long before = partition.readBytes;
        while (read.stream().anyMatch(each -> each.next < each.end)) {
            readsAtHalf = 2 * read.get(0).next < read.get(0).end ? partition.reads : readsAtHalf;
            for (Stream each : read) {
                ClientFrame.Read frame = new ClientFrame.Read(
                        1,
                        client.nextRequest(),
                        each.id,
                        0,
                        each.next,
                        1 << 20,
                        0,
                        "",
                        asKafka,
                        false,
                        asKafka,
                        Optional.empty());
                each.next += client.ask(frame, ServerFrame.Fetched.class).count();
            }
        }
        return (double) (partition.readBytes - before)
                / MESSAGE_BYTES
                / read.stream().mapToLong(each -> each.end).sum();
    }

    @ParameterizedTest
    @CsvSource({"48, 1", "256, 1", "48, 7"})
    void aConsumerOfAllStreamsReadsTheLogAboutOnceAndMostlyInOrder(int count, int sizes) {
        for (int i = 0; i < count; i++) {
            create();
        }
        fill(() -> streams.forEach(each -> append(each, 2 + each.id % sizes)));

        assertThat(catchUp(streams, true)).isLessThanOrEqualTo(1.5);
        assertThat(partition.reads - readsAtHalf).isLessThan(LOG_BYTES / 2 / (32 << 10));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQuietStreamIsReadWithoutItsBusyNeighbour(boolean asKafka) {
        Stream quiet = create();
        Stream busy = create();
        fill(() -> {
            for (int i = 0; i < 20; i++) {
                append(i == 10 ? quiet : busy, i == 10 ? 1 : 3);
            }
        });

        assertThat(catchUp(List.of(quiet), asKafka)).isLessThanOrEqualTo(1.5);
        assertThat(catchUp(List.of(busy), asKafka)).isLessThanOrEqualTo(1.5);
    }

    @Test
    void someOfManyStreamsAreReadWithoutTheOthers() {
        for (int i = 0; i < 48; i++) {
            create();
        }
        fill(() -> streams.forEach(each -> append(each, 4)));

        List<Stream> some = streams.stream().filter(each -> each.id % 8 == 0).toList();
        int readsBefore = partition.reads;

        assertThat(catchUp(some, true)).isLessThanOrEqualTo(1.5);
        long batches = some.stream().mapToLong(each -> each.end / 4).sum();
        assertThat(partition.reads - readsBefore).as("tasks for reader threads").isLessThan((int) batches * 2 / 3);
    }

    @Test
    void smallBatchesShareTheirPaddingInAnAlignedLog() {
        TestPartition aligned =
                new TestPartition(BrokerConfig.defaults(), TestPartition.SMALL.withAlignmentBytes(4_096), 1);
        StreamAppender appender = new StreamAppender(aligned);
        long before = aligned.log.endPosition();

        for (int i = 0; i < 50; i++) {
            appender.client.tell(appender.batch(-1, 0, 0, List.of("small")));
        }
        aligned.settle();

        assertThat(appender.readAll()).hasSize(50);
        assertThat(aligned.log.endPosition() - before).isLessThanOrEqualTo(3 * 4_096);
    }
}

package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.IsoTime;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Deleting the oldest messages of a stream partition on request. */
class StreamTrimTest {
    private final TestPartition partition = new TestPartition();
    private final KeyedStream stream = new KeyedStream(partition);

    private String trim(String... arguments) {
        return stream.client
                .rows("stream.trim", KeyedStream.arguments(arguments))
                .get(0)
                .getOrDefault("start-offset", "");
    }

    private static ServerFrame.Failed refusal(KeyedStream of, String before) {
        return of.client.failed(of.client.admin("stream.trim", KeyedStream.arguments("before", before)));
    }

    @Test
    void theStartOnlyAdvancesAndSurvivesACrash() {
        assertThat(trim("before", "latest")).isEqualTo("0");
        stream.append("a=1", "b=1", "c=1");
        partition.advance(1_000);
        String time = IsoTime.format(partition.nowMs);
        stream.append("d=1", "e=1");

        assertThat(trim("before", "latest", "dry-run", "true")).isEqualTo("5");
        assertThat(trim("before", "2")).isEqualTo("2");
        assertThat(trim("before", "1")).isEqualTo("2");
        assertThat(trim("before", time)).isEqualTo("3");

        partition.crash();
        assertThat(new KeyedStream(partition).read()).isEqualTo(Map.of(3L, "d=1", 4L, "e=1"));
        partition.assertRebuilt();
    }

    @Test
    void aLongStreamIsTrimmedInPortionsAndSubscriptionsKeepTheirBacklog() {
        partition.checking = false;
        for (int i = 0; i < 10; i++) {
            stream.append(Collections.nCopies(1_000, "a=1").toArray(String[]::new));
        }
        stream.client.done(stream.client.admin("subscription.create", Map.of("topic", "news", "subscription", "s")));
        stream.append("b=1", "b=2");

        assertThat(trim("before", "latest")).isEqualTo("10002");

        assertThat(stream.messages()).isEmpty();
        assertThat(partition.depth(stream.id)).isEqualTo(2);
        assertThat(partition.liveRecords()).isEqualTo(2);
    }

    @Test
    void aCompactedStreamIsTrimmedOnlyIfItsPolicyIncludesRetention() {
        stream.append("a=1", "a=2", "a=3", "b=1");
        stream.alter("compact", "true");
        stream.run(12);
        assertThat(refusal(stream, "1").code()).isEqualTo(ErrorCode.IN_USE);

        stream.alter("compact", "with-retention");

        assertThat(trim("before", "1")).as("within a gap").isEqualTo("1");
        assertThat(stream.messages()).containsExactly("a=3", "b=1");
        assertThat(trim("before", "3")).isEqualTo("3");
        assertThat(stream.messages()).containsExactly("b=1");
        partition.assertRebuilt();
    }

    @Test
    void aTrimStopsIfTheStreamBecomesCompactedMeanwhile() {
        stream.append("a=1");
        stream.client.tell(stream.client.admin("topic.alter", KeyedStream.arguments("compact", "true")));

        assertThat(refusal(stream, "latest").code()).isEqualTo(ErrorCode.IN_USE);
        assertThat(stream.messages()).containsExactly("a=1");
    }

    @Test
    void badRequestsAreRefused() {
        stream.append("a=1");

        assertThat(refusal(stream, "2").text()).contains("offset 2 is out of range");
        assertThat(refusal(stream, "-1").text()).contains("is invalid; allowed: ");
        assertThat(stream.messages()).containsExactly("a=1");
    }
}

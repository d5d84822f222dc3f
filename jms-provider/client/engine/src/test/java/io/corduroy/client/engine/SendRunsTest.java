package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.frame.ClientFrame.SendRun;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SendRunsTest {
    private final List<Map.Entry<Integer, ClientFrame>> written = new ArrayList<>();
    private final SendRuns runs =
            new SendRuns((frame, link) -> written.add(Map.entry(link, frame)), EngineTuning.DEFAULTS);

    private static Send send(long sequence, int priority, int bytes) {
        return new Send(
                1,
                7,
                sequence,
                3,
                0,
                true,
                false,
                priority,
                sequence,
                0,
                0,
                "",
                0,
                Origin.HERE,
                ByteBuffer.allocate(bytes),
                false);
    }

    private List<Integer> lengths() {
        return written.stream()
                .map(each ->
                        each.getValue() instanceof SendRun run ? run.sends().size() : 1)
                .toList();
    }

    @Test
    void aRunEndsAtItsCountAndAtItsSize() {
        for (int i = 0; i < 600; i++) {
            runs.send(1, send(i, 4, 10), true);
        }
        runs.flush();
        for (int i = 600; i < 640; i++) {
            runs.send(1, send(i, 4, 1024), true);
        }
        runs.flush();

        assertThat(lengths()).containsExactly(512, 88, 32, 8);
    }

    @Test
    void anOlderServerGetsSingleSends() {
        runs.send(1, send(1, 4, 10), false);
        runs.send(1, send(2, 4, 10), false);

        assertThat(lengths()).containsExactly(1, 1);
    }

    @Test
    void everyFrameKeepsItsLinkAndItsPlace() {
        Random random = new Random(1);
        List<Map.Entry<Integer, ClientFrame>> sent = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            int link = random.nextInt(20) == 0 ? 2 : 1;
            ClientFrame frame = switch (random.nextInt(20)) {
                case 0 -> new ClientFrame.Credit(1, 1, i);
                case 1 -> send(i, 5, 10);
                case 2 -> send(i, 4, 5_000);
                default -> send(i, 4, 10);
            };
            sent.add(Map.entry(link, frame));
            runs.send(link, frame, true);
        }
        runs.flush();

        List<Map.Entry<Integer, ClientFrame>> unpacked = new ArrayList<>();
        for (Map.Entry<Integer, ClientFrame> each : written) {
            if (each.getValue() instanceof SendRun run) {
                assertThat(run.sends().stream().map(Send::priority).distinct()).hasSize(1);
                run.sends().forEach(send -> unpacked.add(Map.entry(each.getKey(), send)));
            } else {
                unpacked.add(each);
            }
        }
        assertThat(unpacked).isEqualTo(sent);
        assertThat(written).hasSizeLessThan(sent.size() / 2);
    }
}

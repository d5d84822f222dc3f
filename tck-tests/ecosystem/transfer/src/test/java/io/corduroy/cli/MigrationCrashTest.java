package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.cli.command.DestinationArgument;
import io.corduroy.cli.transfer.MessageCapture;
import io.corduroy.cli.transfer.Migration;
import io.corduroy.cli.transfer.ResumableSender;
import io.corduroy.cli.transfer.SourceQueue;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Delay;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Interrupts a migration before and after every call to its source. */
@NullMarked
@Tag("slow")
class MigrationCrashTest extends TransferFixture {
    private static final int COUNT = 5;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void movesEachMessageOnceAndInOrder(int crashAt) throws Exception {
        String queue = "q" + crashAt;
        Source source = new Source();

        assertThatThrownBy(() -> migrate(queue, "a", source.reconnect(3, crashAt)))
                .hasMessage("crash");
        assertThatThrownBy(() -> migrate(queue, "b", source)).hasMessageContaining("unfinished migration");
        if (source.hasMessages()) { // a smaller batch must not forget the rest of the earlier one
            assertThatThrownBy(() -> migrate(queue, "a", source.reconnect(1, 5)))
                    .hasMessage("crash");
        }
        assertThat(migrate(queue, "a", source.reconnect(2, 0))).isTrue();

        assertThat(depth(queue)).isEqualTo(COUNT);
        try (MessageConsumer consumer = session.createConsumer(session.createQueue(queue))) {
            for (int n = 0; n < COUNT; n++) {
                assertThat(consumer.receive(60_000).getBody(String.class)).isEqualTo("m" + n);
            }
        }
    }

    @Test
    void followingDoesNotWaitUntilASteadyProducerFillsABatch() throws Exception {
        Source source = new Source().reconnect(COUNT, 0);
        source.paceNs = 60_000_000;
        List<Long> batches = new ArrayList<>();
        Migration.Observer untilIdle = new Migration.Observer() {
            private boolean stopped;

            @Override
            public void onStarted() {}

            @Override
            public void onMoved(long count, long timestampMs) {
                batches.add(count);
            }

            @Override
            public void onIdle(boolean sourceIsEmpty) {
                stopped = sourceIsEmpty;
            }

            @Override
            public boolean isStopped() {
                return stopped;
            }
        };

        try (AdminConnection target = (AdminConnection) new CorduroyConnectionFactory(url).createConnection()) {
            ResumableSender sender = new ResumableSender(target, "steady", DestinationArgument.parse("steady"), false);
            assertThat(new Migration(source, sender, "a", false).follow(false, untilIdle))
                    .isTrue();
        }

        assertThat(batches).hasSizeGreaterThan(1);
        assertThat(depth("steady")).isEqualTo(COUNT);
    }

    private static boolean migrate(String queue, String route, Source source) throws JMSException, IOException {
        try (AdminConnection target = (AdminConnection) new CorduroyConnectionFactory(url).createConnection()) {
            ResumableSender sender = new ResumableSender(target, queue, DestinationArgument.parse(queue), false);
            return new Migration(source, sender, route, false).run(1, false, count -> {});
        }
    }

    private static final class Source implements SourceQueue {
        private int acknowledged;
        private int next;
        private int batch;
        private int stepsToCrash;
        private long paceNs;

        Source reconnect(int batchSize, int crashAt) {
            next = acknowledged;
            batch = batchSize;
            stepsToCrash = crashAt;
            return this;
        }

        private void step() throws JMSException {
            if (--stepsToCrash == 0) {
                throw new JMSException("crash");
            }
        }

        @Override
        public void requireReturned() {
            assertThat(next).isEqualTo(acknowledged);
        }

        @Override
        public Optional<Received> receive(long timeoutMs) throws JMSException, IOException {
            step();
            if (next == Math.min(COUNT, acknowledged + batch)) {
                return Optional.empty();
            }
            Delay.forNs(paceNs);
            String id = "m" + next++;
            return Optional.of(new Received(id, MessageCapture.ofCorduroy(session.createTextMessage(id))));
        }

        @Override
        public void acknowledge() throws JMSException {
            step();
            acknowledged = next;
            step();
        }

        @Override
        public boolean hasMessages() {
            return acknowledged < COUNT;
        }
    }
}

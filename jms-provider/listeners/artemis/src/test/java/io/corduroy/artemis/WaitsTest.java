package io.corduroy.artemis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.Await;
import io.corduroy.server.EmbeddedBroker;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionReceiveContinuationMessage;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No wait depends on another session, or on an acknowledgment that the client will not send. */
@Tag("slow")
class WaitsTest extends CoreFixture {
    private static final Duration WAIT = Duration.ofSeconds(30);

    private static byte[] body(int seed, int bytes) {
        byte[] body = new byte[bytes];
        new Random(seed).nextBytes(body);
        return body;
    }

    private void upload(Session session, InputStream body) throws JMSException {
        BytesMessage message = session.createBytesMessage();
        message.setObjectProperty("JMS_AMQ_InputStream", body);
        session.createProducer(queue()).send(message);
    }

    private Future<?> startUpload(Session session, InputStream body) {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            upload(session, body);
            return true;
        });
        new Thread(task).start();
        return task;
    }

    @ParameterizedTest
    @ValueSource(ints = {900_000, 3_000_000})
    void anAbandonedUploadHoldsUpNoOtherSessionAndLeavesTheHeap(int sentBytes) throws JMSException {
        Connection connection = connect("");
        InputStream failing = new SequenceInputStream(new ByteArrayInputStream(new byte[sentBytes]), new InputStream() {
            @Override
            public int read() throws IOException {
                throw new IOException("cancelled");
            }

            @Override
            public int read(byte[] into, int at, int most) throws IOException {
                return read();
            }
        });
        assertThatThrownBy(() -> upload(connection.createSession(), failing)).isInstanceOf(JMSException.class);

        assertThat(startUpload(connection.createSession(), new ByteArrayInputStream(body(1, 500_000))))
                .succeedsWithin(WAIT);

        assertThat(next(session().createConsumer(queue())).getBody(byte[].class))
                .isEqualTo(body(1, 500_000));
        Await.until("the abandoned body has left the heap", () -> gateway.chargedBytes() < 100_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "producerWindowSize=-1"})
    void manySessionsOfOneConnectionUploadAtOnce(String options) throws Exception {
        int sessions = 100;
        int bytes = 250_000;
        Connection connection = connect(options);
        CyclicBarrier together = new CyclicBarrier(sessions);
        List<Future<?>> sends = new ArrayList<>();
        for (int i = 0; i < sessions; i++) {
            byte[] body = body(i, bytes);
            body[0] = (byte) i;
            sends.add(startUpload(connection.createSession(), new ByteArrayInputStream(body) {
                @Override
                public synchronized int read(byte[] into, int at, int most) {
                    if (pos == 102_400) { // each has sent its first chunk
                        try {
                            together.await();
                        } catch (Exception e) {
                            throw new AssertionError(e);
                        }
                    }
                    return super.read(into, at, most);
                }
            }));
        }

        try {
            sends.forEach(send -> assertThat(send).succeedsWithin(WAIT));
        } finally {
            together.reset();
        }

        MessageConsumer consumer = session().createConsumer(queue());
        for (int i = 0; i < sessions; i++) {
            byte[] received = next(consumer).getBody(byte[].class);
            byte[] sent = body(received[0], bytes);
            sent[0] = received[0];
            assertThat(received).isEqualTo(sent);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "100000"})
    void aLargeBodyWaitsForCreditOutsideTheHeap(String window) throws JMSException {
        byte[] body = body(1, 4_000_000);
        upload(session(), new ByteArrayInputStream(body));
        upload(session(), new ByteArrayInputStream(body));
        AtomicInteger arrivedBytes = new AtomicInteger();
        ActiveMQConnectionFactory factory = factory("consumerWindowSize=" + window);
        factory.getServerLocator().addIncomingInterceptor((packet, from) -> {
            if (packet instanceof SessionReceiveContinuationMessage chunk) {
                arrivedBytes.addAndGet(chunk.getBody().length);
            }
            return true;
        });
        Connection connection = closing(factory.createConnection());
        connection.start();
        MessageConsumer consumer = connection.createSession().createConsumer(queue());

        Message first = next(consumer);
        Await.until(
                "the rest has left the heap", () -> arrivedBytes.get() > 1_000_000 && gateway.chargedBytes() < 100_000);

        assertThat(arrivedBytes.get()).isLessThan(1_500_000);
        assertThat(first.getBody(byte[].class)).isEqualTo(body);
        assertThat(next(consumer).getBody(byte[].class)).isEqualTo(body);
    }

    @Test
    void withoutATemporaryDirectoryALargeBodyStaysInTheHeap(@TempDir Path directory) throws JMSException {
        byte[] body = body(1, 4_000_000);
        String usual = System.getProperty("java.io.tmpdir");
        System.setProperty("java.io.tmpdir", directory.resolve("missing").toString());
        try {
            upload(session(), new ByteArrayInputStream(body));

            assertThat(next(session().createConsumer(queue())).getBody(byte[].class))
                    .isEqualTo(body);
        } finally {
            System.setProperty("java.io.tmpdir", usual);
        }
    }

    @Test
    void aBodyThatWaitsForCreditComesAgainAfterARollback() throws JMSException {
        byte[] body = body(1, 4_000_000);
        upload(session(), new ByteArrayInputStream(body));
        Session session = session("", Session.SESSION_TRANSACTED);
        MessageConsumer consumer = session.createConsumer(queue());
        next(consumer);

        session.rollback();

        Message again = next(consumer);
        assertThat(again.getJMSRedelivered()).isTrue();
        assertThat(again.getBody(byte[].class)).isEqualTo(body);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "consumerWindowSize=0"})
    void subscribersWhoseAcknowledgmentBatchesExceedTheHeapGetEveryMessageOnce(String options) throws Exception {
        long percent = Math.max(1, (16L << 20) * 100 / Runtime.getRuntime().maxMemory());
        long heapMiB = (Runtime.getRuntime().maxMemory() / 100 * percent) >> 20;
        EmbeddedBroker small = closing(EmbeddedBroker.inMemory(
                Map.of("artemis.address", "127.0.0.1:0", "node.heap-share", String.valueOf(percent))));
        Connection connection = closing(closing(new ActiveMQConnectionFactory(
                        "tcp://" + small.artemisAddress().orElseThrow() + "?" + options))
                .createConnection());
        List<Integer> numbers = IntStream.range(0, 2_000).boxed().toList();
        List<List<Integer>> received = new ArrayList<>();
        AtomicInteger count = new AtomicInteger();
        for (int i = 0; i < heapMiB / 2; i++) { // a MiB tracks 768 messages at most
            List<Integer> own = new ArrayList<>();
            received.add(own);
            Session session = connection.createSession(Session.DUPS_OK_ACKNOWLEDGE);
            session.createConsumer(session.createTopic(name)).setMessageListener(message -> {
                try {
                    own.add(message.getIntProperty("n"));
                } catch (JMSException e) {
                    own.add(-1);
                }
                count.incrementAndGet();
            });
        }
        connection.start();

        Session sending = connection.createSession(Session.SESSION_TRANSACTED);
        MessageProducer producer = sending.createProducer(sending.createTopic(name));
        for (int number : numbers) {
            Message message = sending.createMessage();
            message.setIntProperty("n", number);
            producer.send(message);
        }
        sending.commit();

        Await.until("all have arrived", 60_000, () -> count.get() >= received.size() * numbers.size());
        assertThat(received).containsOnly(numbers);
    }
}

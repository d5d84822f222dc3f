package io.corduroy.faults.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationType;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** For each setting, a value and the behaviour that an application must then see. A setting without a case does not compile. */
final class Probes {
    private static final int SMALL = 200;
    private static final long HOUR_MS = 3_600_000;

    @FunctionalInterface
    interface Step {
        void run() throws Exception;
    }

    /**
     * One experiment.
     *
     * @param others further settings that it needs from the start
     * @param fill makes a backlog, whether or not the setting is in effect yet
     */
    record Probe(String value, Map<String, String> others, Step fill, Step check) {}

    private final Subject it;
    private final Supplier<String> kafkaAddress;
    private final String dead;

    /** Above 1 MiB a message is sent in chunks, which a stream does not take. */
    private final int large;

    Probes(Subject subject, Supplier<String> kafkaAddress) {
        this.it = subject;
        this.kafkaAddress = kafkaAddress;
        dead = subject.base + "-dead";
        large = subject.isStream() ? 500_000 : 1_200_000;
    }

    static boolean dependsOnRoute(DestinationSetting setting) {
        return List.of(
                        DestinationSetting.MAX_MESSAGES,
                        DestinationSetting.MAX_BYTES,
                        DestinationSetting.OVERFLOW,
                        DestinationSetting.SUBSCRIPTION_LIMITS,
                        DestinationSetting.DURABILITY,
                        DestinationSetting.RETENTION_SIZE)
                .contains(setting);
    }

    Probe of(DestinationSetting setting) {
        Step one = () -> it.fill(1, SMALL);
        Step two = () -> it.fill(2, SMALL);
        Step nothing = () -> {};
        String oneAndAHalf = 3 * large / 2 + "B";
        return switch (setting) {
            case MAX_DELIVERIES -> new Probe("2", Map.of("dead-letter-queue", dead), one, () -> deadLettersAfter(2));
            case DEAD_LETTER_QUEUE -> new Probe(dead, Map.of("max-deliveries", "1"), one, () -> deadLettersAfter(1));
            case DEAD_LETTER_NON_PERSISTENT ->
                new Probe(
                        "false",
                        Map.of("max-deliveries", "1", "dead-letter-queue", dead),
                        nothing,
                        this::discardsNonPersistent);
            case EXPIRY_QUEUE -> new Probe(dead, Map.of(), nothing, this::keepsExpired);
            case REDELIVERY_DELAY ->
                new Probe(
                        "1h",
                        Map.of(),
                        two,
                        () -> afterRollback(
                                consumer -> assertThat(Subject.next(consumer)).isEqualTo(2)));
            case REDELIVERY_BLOCKING ->
                new Probe(
                        "true",
                        Map.of("redelivery-delay", "1h"),
                        two,
                        () -> afterRollback(
                                consumer -> assertThat(consumer.receiveNoWait()).isNull()));
            case REDELIVERY_MAX_DELAY ->
                new Probe(
                        "1ms",
                        Map.of("redelivery-delay", "1h"),
                        one,
                        () -> afterRollback(
                                consumer -> assertThat(Subject.next(consumer)).isEqualTo(1)));
            case REDELIVERY_BACKOFF -> new Probe("100.0", Map.of("redelivery-delay", "2ms"), one, this::backsOff);
            case EXCLUSIVE -> new Probe("true", Map.of(), () -> it.fill(4, SMALL), this::servesOneConsumer);
            case PAUSED ->
                new Probe(
                        "true",
                        Map.of(),
                        one,
                        () -> it.read((session, consumer) ->
                                assertThat(consumer.receiveNoWait()).isNull()));
            // A topic stores a message only for a durable subscription or for retention.
            case DURABILITY ->
                new Probe(
                        it.isStream() ? "os" : "fsync",
                        it.cell.isTemporary() ? Map.of("retention-time", "1h") : Map.of(),
                        nothing,
                        this::fsyncs);
            case MAX_MESSAGES -> new Probe("5", Map.of(), this::fillThree, this::takesTwoMore);
            case SUBSCRIPTION_LIMITS ->
                new Probe(
                        it.cell.isTemporary() ? "non-durable=5:reject" : "durable=5:reject",
                        Map.of(),
                        this::fillThree,
                        this::takesTwoMore);
            case MAX_BYTES -> new Probe(oneAndAHalf, Map.of(), () -> fillMixed(HOUR_MS), this::refusesOnlyTheLarge);
            case OVERFLOW ->
                new Probe(
                        "drop-oldest", Map.of("max-bytes", oneAndAHalf), () -> fillMixed(1), this::dropsOnlyTheExcess);
            case RETENTION_TIME ->
                it.isStream()
                        ? new Probe("1s", Map.of(), one, () -> retains(() -> it.number("retained") == 0))
                        : new Probe("1h", Map.of(), nothing, () -> retains(() -> it.number("retained") == 2));
            case RETENTION_SIZE ->
                new Probe(
                        "3000B",
                        Map.of(),
                        nothing,
                        () -> retains(() -> it.number("retained") == 1 && it.number("retained-bytes") > 2_000));
            case DUPLICATE_IDS -> new Probe("none", Map.of(), () -> sendWithId(), this::keepsDuplicates);
            case PARTITIONS ->
                new Probe(
                        "2",
                        Map.of("layout", it.isQueue() || it.isStream() ? "even" : ""),
                        nothing,
                        this::hasTwoPartitions);
            case LAYOUT -> new Probe(String.valueOf(it.cell.logs()), Map.of(), one, this::isOnTheLastLog);
            case STREAM ->
                new Probe(
                        "true",
                        Map.of(),
                        two,
                        () -> assertThat(ofStream("end-offset")).isEqualTo(2));
            case COMPACT -> new Probe("true", Map.of(), () -> sendKeyTwice(SMALL), () -> compactsTo(1, 0));
            case COMPACTION_LAG ->
                new Probe("9s", Map.of("compact", "true"), nothing, () -> {
                    sendKeyTwice(SMALL);
                    compactsTo(1, 9_000);
                });
            case TOMBSTONE_RETENTION ->
                new Probe("0ms", Map.of("compact", "true"), () -> sendKeyTwice(0), this::removesTombstone);
            case KAFKA_CONFIGS -> new Probe("max.message.bytes=1000", Map.of(), nothing, this::limitsKafkaBatches);
            // The disk of this server stays empty. The tests of a full disk have the other half.
            case DISCARD_WHEN_FULL ->
                new Probe("true", Map.of(), nothing, () -> retains(() -> it.number("retained") == 2));
            case DELETE_AFTER_IDLE -> new Probe("1s", Map.of(), nothing, this::disappears);
            case SUBSCRIPTION_IDLE_TIME ->
                new Probe(
                        "1s",
                        Map.of(),
                        nothing,
                        () -> Await.until("the subscription is deleted", it::hasNoSubscription));
            case BOUND -> new Probe("true", Map.of(), nothing, this::isKeptWhenIdle);
        };
    }

    // Redelivery and dead letters

    private void deadLettersAfter(int deliveries) throws Exception {
        it.read((session, consumer) -> {
            for (int i = 0; i < deliveries; i++) {
                assertThat(Subject.next(consumer)).isEqualTo(1);
                session.rollback();
            }
            assertThat(it.nextIn(dead)).isEqualTo(1);
        });
    }

    private void discardsNonPersistent() throws Exception {
        it.read((session, consumer) -> {
            it.send(SMALL, Subject::nonPersistent);
            Subject.next(consumer);
            session.rollback();
            Await.until("the first message is given up", () -> it.number("dead-lettered") == 1);
            it.fill(1, SMALL);
            Subject.next(consumer);
            session.rollback();
            assertThat(it.nextIn(dead)).isEqualTo(2);
        });
    }

    private void keepsExpired() throws JMSException {
        it.send(SMALL, (message, producer) -> producer.setTimeToLive(1));
        assertThat(it.nextIn(dead)).isEqualTo(1);
    }

    @FunctionalInterface
    private interface OfConsumer {
        void check(MessageConsumer consumer) throws JMSException;
    }

    private void afterRollback(OfConsumer check) throws Exception {
        it.read((session, consumer) -> {
            assertThat(Subject.next(consumer)).isEqualTo(1);
            session.rollback();
            check.check(consumer);
        });
    }

    /** A busy machine can only lengthen the delay. */
    private void backsOff() throws Exception {
        it.read((session, consumer) -> {
            Subject.next(consumer);
            session.rollback();
            Subject.next(consumer);
            long beforeMs = System.currentTimeMillis();
            session.rollback();
            Subject.next(consumer);
            assertThat(System.currentTimeMillis() - beforeMs).isGreaterThanOrEqualTo(190);
        });
    }

    private void servesOneConsumer() throws Exception {
        it.read((session, first) -> {
            try (Session other = it.newSession()) {
                assertThat(Subject.next(first)).isEqualTo(1);
                assertThat(it.consumer(other).receiveNoWait()).isNull();
                assertThat(Subject.next(first)).isEqualTo(2);
            }
        });
    }

    // Durability and limits

    private void fsyncs() throws JMSException {
        it.fill(1, SMALL);
        long before = it.fsyncs();
        it.fill(10, SMALL);
        long count = it.fsyncs() - before;
        assertThat(count >= 10).as("%d fsyncs for 10 messages", count).isEqualTo(!it.isStream());
    }

    private boolean mayExceed() {
        return it.cell.route() == Cell.Route.DEAD_LETTER;
    }

    private void fillThree() throws JMSException {

        it.delayMs = HOUR_MS;
        it.fill(3, SMALL);
    }

    private void takesTwoMore() throws JMSException {
        it.fill(2, SMALL);
        assertThat(it.send(SMALL)).as("a sixth message is accepted").isEqualTo(mayExceed());
    }

    private void fillMixed(long delayMs) throws JMSException {
        it.delayMs = delayMs;
        it.fill(5, SMALL);
        it.fill(1, large);
    }

    private void refusesOnlyTheLarge() throws JMSException {
        it.fill(5, SMALL);
        assertThat(it.send(large)).as("a second large message is accepted").isEqualTo(mayExceed());
        it.fill(1, SMALL);
        if (it.cell.type() != DestinationType.WILDCARD
                || it.cell.route() != Cell.Route.DELAY) { // those wait in their topic
            long bodies = 11L * SMALL + (mayExceed() ? 2L : 1L) * large;
            Await.until(
                    "all bytes are counted",
                    () -> !it.stat().getOrDefault("bytes", "").isEmpty() && it.number("bytes") >= bodies);
            assertThat(it.number("bytes")).isLessThan(bodies + 13 * 200);
        }
    }

    /** The second large message pushes out the first and all before it, unless it is moved in. */
    private void dropsOnlyTheExcess() throws Exception {
        it.fill(2, SMALL);
        boolean moved = it.cell.route() == Cell.Route.MOVE;
        assertThat(it.send(large)).isEqualTo(!moved);
        it.fill(1, SMALL);
        Await.until("the excess is dropped", () -> it.number("dropped") >= (moved ? 0 : 6));
        assertThat(it.consumeAll()).isEqualTo(moved ? List.of(1, 2, 3, 4, 5, 6, 7, 8, 10) : List.of(7, 8, 9, 10));
    }

    private void retains(Await.Condition<JMSException> expected) throws Exception {
        it.fill(2, 2_000);
        it.consumeAll();
        Await.until("the right messages are retained", expected);
    }

    private void sendWithId() throws JMSException {
        it.send(SMALL, (message, producer) -> message.setStringProperty("JMS_CORDUROY_DuplicateId", "same"));
    }

    private void keepsDuplicates() throws Exception {
        sendWithId();
        it.fill(1, SMALL);
        assertThat(it.consumeAll()).containsExactly(1, 2, 3);
    }

    // Shape

    private void hasTwoPartitions() throws Exception {
        it.fill(1, SMALL);
        assertThat(it.consumeAll()).containsExactly(1);
        assertThat(it.administer(
                        it.isQueue() ? AdminVerb.QUEUE_DIAGNOSE : AdminVerb.STREAM_OFFSETS, Map.of("name", it.name())))
                .hasSize(2);
    }

    private void isOnTheLastLog() throws Exception {
        assertThat(it.stat()).containsEntry("partition", String.valueOf(it.cell.logs()));
        assertThat(it.consumeAll()).containsExactly(1);
    }

    // Streams

    private long ofStream(String column) throws JMSException {
        return Long.parseLong(it.administer(AdminVerb.STREAM_OFFSETS, Map.of("name", it.name()))
                .get(0)
                .getOrDefault(column, ""));
    }

    /** Without bytes, the second message is a tombstone. */
    private void sendKeyTwice(int secondBytes) throws Exception {
        for (int bytes : List.of(SMALL, secondBytes)) {
            it.send(bytes, (message, producer) -> message.setStringProperty("JMSXGroupID", "key"));
        }
        it.consumeAll();
    }

    private void compactsTo(int stored, long notBeforeMs) throws JMSException {
        Await.until("the stream is compacted", () -> ofStream("stored") == stored);
        assertThat(Duration.ofNanos(System.nanoTime() - it.firstSendNs).toMillis())
                .isGreaterThanOrEqualTo(notBeforeMs - 100);
    }

    private void removesTombstone() throws Exception {
        it.send(SMALL, (message, producer) -> message.setStringProperty("JMSXGroupID", "other"));
        it.consumeAll();
        compactsTo(1, 0);
    }

    private void limitsKafkaBatches() throws Exception {
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", kafkaAddress.get()),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(it.base, new byte[SMALL])).get();
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>(it.base, new byte[2_000]))
                            .get())
                    .hasCauseInstanceOf(RecordTooLargeException.class);
        }
    }

    // Idle destinations

    private void disappears() throws JMSException {
        AdminVerb list = it.isQueue() ? AdminVerb.QUEUE_LIST : AdminVerb.TOPIC_LIST;
        Await.until(
                "it is deleted",
                () -> it.administer(list, Map.of("pattern", it.base)).isEmpty());
    }

    private void isKeptWhenIdle() throws JMSException {
        Map<String, String> arguments = Map.of("pattern", it.base, "idle", "1s", "dry-run", "true");
        Await.until(
                "it is idle",
                () -> !it.administer(AdminVerb.QUEUE_DELETE_IDLE, arguments).isEmpty());
        assertThat(it.administer(AdminVerb.QUEUE_DELETE_IDLE, arguments).get(0)).containsEntry("outcome", "kept");
    }
}

package io.corduroy.kafka;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** A group member on its own thread, which commits automatically. */
final class PollingMember {
    private final FutureTask<Boolean> task;
    private volatile boolean stopping;
    private volatile Set<TopicPartition> assignment = Set.of();

    PollingMember(KafkaConsumer<byte[], byte[]> consumer, String topic, Consumer<String> received) {
        task = new FutureTask<>(
                () -> {
                    try (consumer) {
                        consumer.subscribe(List.of(topic));
                        while (!stopping) {
                            consumer.poll(Duration.ofMillis(10))
                                    .forEach(record -> received.accept(Clients.text(record.value())));
                            assignment = consumer.assignment();
                        }
                    }
                },
                true);
        Thread thread = new Thread(task, "group-member");
        thread.setDaemon(true);
        thread.start();
    }

    /** Waits until the members have equal, disjoint parts of a topic. */
    static void awaitBalance(int partitions, PollingMember... members) throws InterruptedException, ExecutionException {
        await(
                () -> Arrays.stream(members).allMatch(each -> each.assignment.size() == partitions / members.length)
                        && Arrays.stream(members)
                                        .flatMap(each -> each.assignment.stream())
                                        .distinct()
                                        .count()
                                == partitions,
                members);
    }

    /** Fails as soon as one of the members does. The test's timeout bounds the wait. */
    static void await(BooleanSupplier condition, PollingMember... members)
            throws InterruptedException, ExecutionException {
        while (!condition.getAsBoolean()) {
            for (PollingMember member : members) {
                if (member.task.isDone()) {
                    member.awaitEnd();
                }
            }
            Thread.sleep(5);
        }
    }

    void stop() throws InterruptedException, ExecutionException {
        stopping = true;
        awaitEnd();
    }

    /** Throws what the consumer has thrown. */
    void awaitEnd() throws InterruptedException, ExecutionException {
        task.get();
    }
}

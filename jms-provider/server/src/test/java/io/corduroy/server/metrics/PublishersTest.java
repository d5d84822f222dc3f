package io.corduroy.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What JMX and an application's Micrometer registry show of a snapshot. */
class PublishersTest {
    private NodeSnapshot latest = nodeWith(List.of());

    private static NodeSnapshot nodeWith(List<PartitionSnapshot> partitions) {
        return NodeSnapshot.of(partitions, List.of());
    }

    private static PartitionSnapshot partition(int number) {
        return new PartitionSnapshot(
                number,
                false,
                1,
                0,
                0,
                0,
                1,
                1,
                0,
                7,
                new MessageRates(0, 0),
                0,
                new FlushMeter(),
                List.of(),
                true,
                TrafficCounts.NONE,
                new LatencyHistogram(),
                List.of(),
                KafkaTransactionSnapshot.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a,b=c", "a:b", "a*", "a\"b"})
    void anyGroupHasAnMBean(String group) throws JMException {
        List<GroupSnapshot> groups = List.of(new GroupSnapshot(1, group, "events", 0, 0));
        latest = NodeSnapshot.of(List.of(), groups);

        try (JmxPublisher publisher = new JmxPublisher("test", () -> Optional.of(latest))) {
            publisher.publish(latest);

            ObjectName name = new ObjectName("io.corduroy:type=Group,group=" + ObjectName.quote(group)
                    + ",partition=1,topic=\"events\",data=\"test\"");
            assertThat(ManagementFactory.getPlatformMBeanServer().isRegistered(name))
                    .isTrue();
        }
    }

    @Test
    void aPartitionThatIsAddedOrReopenedAfterBindingHasMeters() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        NodeMeters meters = new NodeMeters(() -> Optional.of(latest));
        meters.bindTo(registry);

        for (int opened = 0; opened < 2; opened++) {
            latest = nodeWith(List.of(partition(2)));
            meters.publish(latest);
        }
        MetricDefinitions.LATENCIES.forEach(
                latency -> latency.histogram().apply(latest.partitions().get(0)).record(1_000));

        assertThat(registry.get("corduroy.partition.messages")
                        .tag("partition", "2")
                        .gauge()
                        .value())
                .isEqualTo(7);
        assertThat(registry.getMeters())
                .filteredOn(FunctionTimer.class::isInstance)
                .extracting(timer -> ((FunctionTimer) timer).count())
                .containsExactly(1.0, 1.0);
    }
}

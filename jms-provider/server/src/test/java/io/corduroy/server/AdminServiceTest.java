package io.corduroy.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.server.admin.AdministrationBean;
import io.corduroy.server.admin.AdministrationMXBean;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.link.RawClient;
import io.corduroy.server.metrics.DestinationSnapshot;
import io.corduroy.transport.loop.Loops;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class AdminServiceTest {
    private static final DestinationName ORDERS = new DestinationName(DestinationName.Kind.QUEUE, "orders");
    private static final int PARTITIONS = 3;
    private final Loops loops = Loops.start("client", 1);
    private volatile long clockOffsetMs;
    private int instances;
    private Node node;
    private AdministrationMXBean jmx;

    @BeforeEach
    void start() throws IOException {
        node = Node.startWithClock(
                NodeConfig.defaults().with(Settings.NODE_PARTITIONS, PARTITIONS),
                () -> System.currentTimeMillis() + clockOffsetMs);
        jmx = new AdministrationBean(node.administration());
    }

    @AfterEach
    void stop() {
        node.close();
        loops.close();
    }

    private RawClient connect() {
        return new RawClient(handler -> node.connect(loops.all().get(0), handler));
    }

    private RawClient attachedTo(int partition) throws InterruptedException {
        RawClient client = connect();
        client.say(RawClient.hello(++instances, ""));
        client.expect(ServerFrame.Welcome.class);
        client.say(new ClientFrame.Attach(partition, 1));
        client.expect(ServerFrame.Attached.class);
        return client;
    }

    private static void expectDeletion(RawClient client) throws InterruptedException {
        client.expect(ServerFrame.DestinationDeleted.class);
        client.expect(ServerFrame.Done.class);
    }

    /** Leaves the second of three shares behind, as a race in an earlier release could. */
    private void deleteAllButOneQueuePartition() throws InterruptedException {
        int home = MetadataImage.partitionOf(ORDERS, PARTITIONS);
        RawClient operator = attachedTo(home);
        operator.say(new ClientFrame.Admin(home, 2, "queue.delete", Map.of("name", "orders", "force", "true")));
        expectDeletion(operator);
        int third = (home + 1) % PARTITIONS + 1;
        RawClient last = attachedTo(third);
        last.say(new ClientFrame.Admin(third, 2, "queue.delete", Map.of("name", "orders")));
        expectDeletion(last);
    }

    @Test
    void aDeletedQueueAcceptsNoSendOnAFormerPartition() throws Exception {
        jmx.execute("queue.create", "name=orders&partitions=3");
        jmx.execute("queue.delete", "name=orders");
        int former = MetadataImage.partitionOf(ORDERS, PARTITIONS) % PARTITIONS + 1;
        RawClient stale = attachedTo(former);

        stale.say(new ClientFrame.OpenDestination(former, 2, ORDERS, true, Map.of("partitions", "3"), false));
        int queuePartition = stale.expect(ServerFrame.DestinationOpened.class).destinationId();
        stale.say(new ClientFrame.OpenProducer(former, 3, 1, 0));
        stale.say(RawClient.send(
                former, stale.expect(ServerFrame.ProducerOpened.class).producer(), 1, queuePartition, "late"));

        assertThat(stale.expect(ServerFrame.SendRejected.class).code()).isEqualTo(ErrorCode.DESTINATION_UNKNOWN);
        assertThat(jmx.execute("queue.list", "")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDirectRequestDeletesTheHomeOnlyIfNoQueuePartitionCameBack(boolean comesBack) throws Exception {
        jmx.execute("queue.create", "name=orders&partitions=2");
        int home = MetadataImage.partitionOf(ORDERS, PARTITIONS);
        int second = home % PARTITIONS + 1;
        RawClient command = attachedTo(home);
        command.say(new ClientFrame.Admin(home, 2, "queue.stat", Map.of("name", "orders")));
        command.expect(ServerFrame.Rows.class);
        RawClient other = attachedTo(second);
        other.say(new ClientFrame.Admin(second, 2, "queue.delete", Map.of("name", "orders")));
        expectDeletion(other);
        if (comesBack) {
            other.say(new ClientFrame.OpenDestination(second, 3, ORDERS, true, Map.of("partitions", "2"), false));
            other.expect(ServerFrame.DestinationOpened.class);
        }

        command.say(new ClientFrame.Admin(home, 3, "queue.delete", Map.of("name", "orders")));

        if (comesBack) {
            assertThat(command.expect(ServerFrame.Failed.class).text()).contains("used during the change");
        } else {
            expectDeletion(command);
        }
        assertThat(jmx.execute("queue.list", "")).hasSize(comesBack ? 1 : 0);
    }

    @Test
    void aPartitionRefusesANameThatIsPlacedElsewhere() throws Exception {
        int other = MetadataImage.partitionOf(ORDERS, PARTITIONS) % PARTITIONS + 1;
        RawClient client = attachedTo(other);

        client.say(new ClientFrame.OpenDestination(other, 2, ORDERS, true));
        assertThat(client.expect(ServerFrame.Failed.class).code()).isEqualTo(ErrorCode.DESTINATION_UNKNOWN);
        client.say(new ClientFrame.Admin(other, 3, "queue.create", Map.of("name", "orders")));
        assertThat(client.expect(ServerFrame.Failed.class).text()).contains("must be created on partition");
    }

    @Test
    void theQueuePartitionsOnOneLogHaveOneSetOfMetrics() {
        jmx.execute("queue.create", "name=orders&partitions=12");

        node.metrics().sample();
        assertThat(node.metrics().latest().orElseThrow().partitions())
                .hasSize(PARTITIONS)
                .allSatisfy(partition -> assertThat(partition.destinations())
                        .extracting(DestinationSnapshot::name)
                        .containsExactly("orders"));
    }

    @Test
    void everyWayInIsAuthorizedOnce() throws Exception {
        List<String> asked = new CopyOnWriteArrayList<>();
        node.administration().authorizeWith((caller, request) -> {
            asked.add(caller.source() + " " + request.verb().key());
            return request.verb() == AdminVerb.QUEUE_LIST;
        });
        RawClient client = attachedTo(1);

        for (int partition = 0; partition <= 1; partition++) {
            client.say(new ClientFrame.Admin(partition, 2, "queue.create", Map.of("name", "orders")));
            assertThat(client.expect(ServerFrame.Failed.class).code()).isEqualTo(ErrorCode.NOT_AUTHORIZED);
        }
        assertThatThrownBy(() -> jmx.execute("cluster.status", "")).hasMessageContaining("not authorized");

        assertThat(jmx.execute("queue.list", "")).isEmpty();
        assertThat(asked)
                .containsExactly("CLIENT queue.create", "CLIENT queue.create", "JMX cluster.status", "JMX queue.list");
    }

    @Test
    void theBeanIsRegisteredOnlyOnRequest() throws Exception {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        ObjectName beans = new ObjectName("io.corduroy:type=Administration,*");

        node.metrics().sample();
        assertThat(server.queryNames(beans, null)).isEmpty();

        try (Node enabled = Node.start(NodeConfig.defaults().with(Settings.METRICS_JMX_ADMINISTRATION, true))) {
            enabled.metrics().sample();
            assertThat(server.queryNames(beans, null)).hasSize(1);
        }
    }

    @Test
    void theBeanWorksThroughAnMBeanServer() throws Exception {
        MBeanServer server = MBeanServerFactory.newMBeanServer();
        ObjectName name = new ObjectName("test:type=Administration");
        server.registerMBean(jmx, name);
        AdministrationMXBean proxy = JMX.newMXBeanProxy(server, name, AdministrationMXBean.class);

        proxy.execute("queue.create", "name=a%26b&partitions=2");

        assertThat(proxy.execute("queue.list", "").get(0)).containsEntry("name", "a&b");
        assertThatThrownBy(() -> proxy.execute("queue.stat", "orders")).hasMessageContaining("name=value");
    }

    @Test
    void aClientCannotUseAServersInstanceId() throws Exception {
        RawClient client = connect();

        client.say(new ClientFrame.Hello(
                1, ProtocolVersion.NEWEST, ClientInstanceId.internal(1), "", "", "", 0, true, "test"));

        assertThat(client.expect(ServerFrame.Refused.class).code()).isEqualTo(ErrorCode.NOT_AUTHORIZED);
    }

    @Test
    void aMessageSentToAFormerPartitionOfAQueueReachesTheQueue() throws Exception {
        jmx.execute("queue.create", "name=orders&partitions=3");
        deleteAllButOneQueuePartition();
        int home = MetadataImage.partitionOf(ORDERS, PARTITIONS);
        int former = home % PARTITIONS + 1;
        RawClient stale = attachedTo(former);
        stale.say(new ClientFrame.OpenDestination(former, 2, ORDERS, true, Map.of("partitions", "3"), false));
        int queuePartition = stale.expect(ServerFrame.DestinationOpened.class).destinationId();
        stale.say(new ClientFrame.OpenProducer(former, 3, 1, 0));
        stale.say(RawClient.send(
                former, stale.expect(ServerFrame.ProducerOpened.class).producer(), 1, queuePartition, "late"));
        stale.expect(ServerFrame.SendConfirmed.class);

        jmx.execute("queue.create", "name=orders");
        clockOffsetMs = 10_000;
        do {
            node.onClockAdvanced();
        } while (!String.valueOf(home)
                .equals(jmx.execute("queue.list", "pattern=orders").get(0).get("partition")));

        assertThat(jmx.execute("queue.stat", "name=orders").get(0)).containsEntry("messages", "1");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aSendByTheFormerPartitionCountIsRejected(int newCount) throws Exception {
        jmx.execute("queue.create", "name=orders&partitions=3");
        jmx.execute("queue.alter", "name=orders&partitions=" + newCount);
        int second = MetadataImage.partitionOf(ORDERS, PARTITIONS) % PARTITIONS + 1;
        RawClient stale = attachedTo(second);
        stale.say(new ClientFrame.OpenDestination(second, 2, ORDERS, true, Map.of("partitions", "3"), false));
        int queuePartition = stale.expect(ServerFrame.DestinationOpened.class).destinationId();
        stale.say(new ClientFrame.OpenProducer(second, 3, 1, 0));

        stale.say(RawClient.send(
                second, stale.expect(ServerFrame.ProducerOpened.class).producer(), 1, queuePartition, "late"));

        assertThat(stale.expect(ServerFrame.SendRejected.class).code()).isEqualTo(ErrorCode.DESTINATION_UNKNOWN);
        assertThat(jmx.execute("queue.list", "pattern=orders").get(0)).containsEntry("messages", "0");
    }

    @Test
    void aQueuePartitionOfADeletedQueueTakesTheCountOfItsSuccessor() throws Exception {
        jmx.execute("queue.create", "name=orders&partitions=3");
        deleteAllButOneQueuePartition();
        int second = MetadataImage.partitionOf(ORDERS, PARTITIONS) % PARTITIONS + 1;
        RawClient stale = attachedTo(second);
        stale.say(new ClientFrame.OpenDestination(second, 2, ORDERS, true, Map.of("partitions", "3"), false));
        stale.expect(ServerFrame.DestinationOpened.class);

        jmx.execute("queue.create", "name=orders&partitions=2");

        stale.say(new ClientFrame.Admin(second, 3, "queue.stat", Map.of("name", "orders")));
        assertThat(stale.expect(ServerFrame.Rows.class).rows().get(0)).containsEntry("partitions", "2");
    }
}

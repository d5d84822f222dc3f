package io.corduroy.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.UnixOperatingSystemMXBean;
import io.corduroy.client.engine.Nothing;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.InProcessNodes;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.value.AccessTokens;
import io.corduroy.server.admin.AdministrationBean;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.link.RawClient;
import io.corduroy.server.login.Authentication;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.Identity;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.Loops;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Gateway clients of a node of three, whose peer ports need TLS and a secret. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UserLinksTest {
    private final Loops loops = Loops.start("gateway", 1);
    private final Loop loop = loops.all().get(0);
    private final List<HostedClient> clients = new ArrayList<>();
    private final List<String> logins = new CopyOnWriteArrayList<>();
    private final Semaphore thaw = new Semaphore(0);
    private InProcessNodes<Node> nodes;
    private int queues;

    /** A password is the login's lifetime. An anonymous login freezes the loop that checks it. */
    private final Authenticator authenticator = new Authenticator() {
        @Override
        public CompletionStage<Verdict> authenticate(Login login) {
            return identify(login).thenApply(Authentication::verdict);
        }

        @Override
        public CompletionStage<Authentication> identify(Login login) {
            logins.add(login.toString());
            if (login.user().isEmpty()) {
                thaw.acquireUninterruptibly();
            }
            return CompletableFuture.completedFuture(
                    login.password().matches("\\d+")
                            ? new Authentication(
                                    Verdict.ACCEPTED,
                                    new Identity(login.user(), login.user().equals("eve") ? Set.of() : Set.of("staff")),
                                    Long.parseLong(login.password()),
                                    "")
                            : Authentication.REJECTED);
        }
    };

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        ClusterBuilder cluster = new ClusterBuilder(directory, 3)
                .set(
                        "node.partitions=3",
                        "node.loops=1",
                        "listen.idle-timeout=4s",
                        "cluster.secret=known to all three nodes",
                        "cluster.tls.enabled=true",
                        "cluster.tls.key-store=../../cluster/transport/src/test/resources/tls/listener.p12",
                        "cluster.tls.key-store-password=changeit");
        nodes = cluster.inProcess(this::launch).startAll();
        awaitLeaders();
        admin("acl.grant", "principal=group:staff&rights=create,send,consume&on=*");
        admin("acl.grant", "principal=user:root&rights=admin");
        admin("acl.limit", "principal=user:single&connections=1");
        admin("acl.enable", "");
    }

    private Node launch(String... settings) throws IOException {
        NodeConfig config = NodeConfig.defaults();
        for (String setting : settings) {
            config = config.withAssignment(setting);
        }
        Node node = Node.start(config, authenticator);
        node.listen();
        return node;
    }

    @BeforeEach
    void awaitLeaders() {
        await(
                "all replicas in sync",
                () -> nodes.running().stream()
                        .allMatch(node -> node.topology().level() > 0
                                && node.topology().partitions().stream()
                                        .allMatch(each -> each.leader() > 0
                                                && each.inSync().size() == 3)));
        logins.clear();
    }

    @AfterEach
    void disconnect() {
        clients.forEach(HostedClient::disconnect);
        assertThat(clients).allMatch(client -> client.bugs.isEmpty());
        clients.clear();
    }

    @AfterAll
    void stop() {
        loops.close();
        nodes.close();
    }

    private List<?> admin(String verb, String arguments) {
        return new AdministrationBean(nodes.node(1).administration()).execute(verb, arguments);
    }

    /** The leader of partition 1. */
    private int far() {
        return nodes.node(1).topology().partitions().get(0).leader();
    }

    private int near() {
        return far() % 3 + 1;
    }

    private DestinationName farQueue() {
        return Stream.generate(() -> new DestinationName(DestinationName.Kind.QUEUE, "q" + queues++))
                .filter(name -> MetadataImage.partitionOf(name, 3) == 1)
                .findFirst()
                .orElseThrow();
    }

    private HostedClient open(int node, String user, String password, String clientId) {
        HostedClient client = HostedClient.open(nodes.node(node), loop, user, password, clientId);
        clients.add(client);
        return client;
    }

    private static void await(String description, BooleanSupplier condition) {
        assertThat(holdsWithin(40_000, condition)).as(description).isTrue();
    }

    private static boolean holdsWithin(long limitMs, BooleanSupplier condition) {
        long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMs);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - endNs > 0) {
                return false;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        return true;
    }

    private int connections(int node) {
        nodes.node(node).metrics().sample();
        return nodes.node(node).metrics().latest().orElseThrow().protocols().getOrDefault("openwire", 0);
    }

    @Test
    void sendsAndReceivesOnOwnAndOtherNodesAfterOneLogin() {
        for (int node : List.of(near(), far())) {
            HostedClient client = open(node, "ada", "0", "");
            DestinationName queue = farQueue();
            List<String> texts = IntStream.range(0, 300)
                    .mapToObj(i -> i + "x".repeat(i % 100 == 0 ? 250_000 : 1))
                    .toList();
            client.consume(queue);

            texts.stream().map(text -> client.produce(queue, text)).toList().forEach(CompletableFuture::join);

            await("all messages in order", () -> client.received.equals(texts));
        }
        assertThat(logins).hasSize(2).containsOnly("ada from " + HostedClient.PEER);
    }

    @Test
    void refusesAWrongOrOverlongPassword() {
        assertThatThrownBy(() -> open(1, "ada", "wrong", "")).hasMessageContaining("AUTHENTICATION_FAILED");
        assertThatThrownBy(() -> open(1, "ada", "0".repeat(AccessTokens.MAX_BYTES + 1), ""))
                .hasMessageContaining("too long");
        open(near(), "ada", "0".repeat(AccessTokens.MAX_BYTES), "").consume(farQueue());
    }

    @Test
    void theOtherNodeAppliesTheUsersRights() {
        DestinationName queue = farQueue();
        open(near(), "ada", "0", "").produce(queue, "allowed").join();
        HostedClient eve = open(near(), "eve", "0", "");

        assertThatThrownBy(() -> eve.produce(queue, "denied").join()).hasMessageContaining("NOT_AUTHORIZED");
        assertThatThrownBy(() -> eve.consume(queue)).hasMessageContaining("NOT_AUTHORIZED");
    }

    @Test
    void theOtherNodeAppliesTheUsersConnectionLimit() {
        HostedClient first = open(near(), "single", "0", "");
        first.consume(farQueue());

        assertThatThrownBy(() -> open(far(), "single", "0", "")).hasMessageContaining("connection limit");
        first.disconnect();
        open(far(), "single", "0", "");
    }

    @Test
    void aClientIdIsUniqueInTheClusterAndFreeAfterTheDisconnect() {
        String id = farQueue().name();
        HostedClient first = open(near(), "ada", "0", id);

        assertThatThrownBy(() -> open(near() % 3 + 1, "ada", "0", id)).hasMessageContaining("CLIENT_ID_IN_USE");
        first.disconnect();
        open(far(), "ada", "0", id);
    }

    @Test
    void failsForGoodWhenTheLoginExpires() throws Exception {
        HostedClient client = open(near(), "ada", "1500", farQueue().name());

        assertThat(client.failed.get().text()).contains("has expired");
        assertThat(logins).hasSize(1);
    }

    @Test
    void isListedWithItsProtocolAndAddressAndCanBeClosed() throws Exception {
        HostedClient client = open(near(), "listed", "0", "");
        client.consume(farQueue());
        String row = admin("connection.list", "client=listed").toString();

        assertThat(row)
                .contains("protocol=openwire", "peer=" + HostedClient.PEER)
                .containsPattern("node=\\d,\\d");
        await("the metric", () -> connections(far()) == 1);
        admin("connection.close", row.replaceAll(".*(connection=[^,]+).*", "$1"));
        assertThat(client.failed.get().text()).contains("administrator");
    }

    @Test
    void runsNestedTasksInOrderAndReportsTheirExceptions() {
        HostedClient client = open(1, "ada", "0", "");
        List<String> order = new ArrayList<>();

        client.<Nothing>call(done -> {
            client.run(() -> {
                throw new IllegalStateException("bug");
            });
            client.run(() -> order.add("nested"));
            client.run(() -> done.onDone(Nothing.NOTHING));
            order.add("outer");
        });

        assertThat(order).containsExactly("outer", "nested");
        assertThat(client.bugs.remove(0)).hasMessage("bug");
    }

    @Test
    @Tag("full")
    void losesAndRepeatsNothingWhenTheLeaderStops() throws IOException {
        int leader = far();
        HostedClient client = open(near(), "ada", "0", "");
        DestinationName queue = farQueue();
        client.consume(queue);
        CompletableFuture<Void> stopped = CompletableFuture.runAsync(nodes.node(leader)::close);
        List<String> sent = new ArrayList<>();

        for (int after = 0; after < 5; after += stopped.isDone() ? 1 : 0) {
            String text = "m" + sent.size();
            client.produce(queue, text).join();
            sent.add(text);
        }
        nodes.start(leader);

        await("all messages once", () -> client.received.equals(sent));
        assertThat(logins).hasSize(1);
    }

    @Test
    @Tag("full")
    void noticesAFrozenNodeAndContinuesWithTheNextLeader() {
        Node leader = nodes.node(far());
        HostedClient client = open(near(), "ada", "0", "");
        DestinationName queue = farQueue();
        client.consume(queue);

        new RawClient(handler -> leader.connect(loop, handler)).say(RawClient.hello(1, ""));
        try {
            await("the freeze", () -> logins.size() == 2);
            client.produce(queue, "after").join();
            await("the delivery", () -> client.received.equals(List.of("after")));
            await("the timeout", () -> client.closedLinks.toString().contains("sent nothing"));
        } finally {
            thaw.release();
        }
    }

    @Test
    @Tag("full")
    void theOtherNodeNoticesAFrozenGateway() throws Exception {
        int leader = far();
        HostedClient client = open(near(), "ada", "0", farQueue().name());
        await("the link", () -> connections(leader) == 1);

        loop.execute(thaw::acquireUninterruptibly);
        try {
            await("the timeout", () -> connections(leader) == 0);
        } finally {
            thaw.release();
        }
        client.produce(farQueue(), "resumed").join();
    }

    @Test
    @Tag("full")
    @Timeout(900)
    void idleConnectionsShareSocketsAndStayOpen() {
        UnixOperatingSystemMXBean system = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        long before = system.getOpenFileDescriptorCount();
        for (int i = 0; i < 5_000; i++) {
            open(near(), "ada", "0", farQueue().name());
        }

        assertThat(system.getOpenFileDescriptorCount() - before).isLessThan(1_000);
        assertThat(holdsWithin(6_000, () -> clients.stream().anyMatch(client -> !client.closedLinks.isEmpty())))
                .isFalse();
    }
}

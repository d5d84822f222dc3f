package io.corduroy.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.NameLookups;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jgroups.JChannel;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.Responses;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Nodes whose name server is late or slow. */
@Execution(ExecutionMode.CONCURRENT) // they mostly wait, each on its own ports
@Tag("slow")
class ChangingNamesTest {
    private static final List<InetAddress> LOOPBACK = address("127.0.0.1");

    private final LoopbackNodes nodes = new LoopbackNodes();
    private final BlockingQueue<List<Integer>> views = new LinkedBlockingQueue<>();
    private final CompletableFuture<List<InetAddress>> silentServer = new CompletableFuture<>();

    @AfterEach
    void close() {
        silentServer.complete(List.of());
        nodes.close();
    }

    private static List<InetAddress> address(String literal) {
        return List.of(new InetSocketAddress(literal, 0).getAddress());
    }

    private WatchConfig config(int node, List<String> others) {
        return new WatchConfig(
                nodes.name(),
                node,
                "127.0.0.1",
                nodes.port(node),
                others,
                Discovery.NODES,
                Optional.empty(),
                LinkOptions.defaults(),
                Optional.of(InetSocketAddress.createUnresolved("own", nodes.port(node))));
    }

    private void awaitViewOf(int size) throws InterruptedException {
        while (views.take().size() != size) {
            // the test's timeout ends the wait
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX) // others have no second loopback address
    void aNodeThatStartedWithItsOldAddressIsFoundAtItsNewOne() throws Exception {
        AtomicReference<List<InetAddress>> record = new AtomicReference<>(address("127.0.0.9"));
        WatchConfig moved = LoopbackNodes.impatient(config(1, List.of()));
        nodes.join(moved, view -> {}, new NameLookups(host -> record.get()), 50, LoopbackNodes.JOIN_MS);
        nodes.join(nodes.config(2, LinkOptions.defaults()), views::add, NameLookups.SYSTEM, 1_000, 0);

        record.set(LOOPBACK);

        awaitViewOf(2);
    }

    @Test
    void aNameThatNeverResolvesHidesNoOtherNode() throws Exception {
        NameLookups lookups = new NameLookups(host -> host.equals("silent") ? silentServer.join() : LOOPBACK);
        nodes.join(LoopbackNodes.impatient(config(1, List.of())), view -> {}, lookups, 1_000, LoopbackNodes.JOIN_MS);
        List<String> others = List.of("silent[" + nodes.port(3) + "]", "first[" + nodes.port(1) + "]");

        nodes.join(config(2, others), views::add, lookups, 1_000, LoopbackNodes.JOIN_MS);

        awaitViewOf(2);
    }

    @Test
    void discoveryLeavesTheThreadOfTheTimersAlone() throws Exception {
        BlockingQueue<String> threads = new LinkedBlockingQueue<>();
        NodeWatch watch =
                nodes.join(LoopbackNodes.impatient(nodes.config(1, LinkOptions.defaults())), view -> {}, 1_000);
        JChannel channel = watch.member().channel();
        ResolvingPing ping = channel.getProtocolStack().findProtocol(ResolvingPing.class);
        CompletableFuture<String> timers = new CompletableFuture<>();
        Runnable probe = () -> timers.complete(Thread.currentThread().getName());
        var unused = ping.getTransport().getTimer().schedule(probe, 1, TimeUnit.MILLISECONDS, false);

        ping.lookFor(
                new AbstractList<>() {
                    @Override
                    public String get(int index) {
                        threads.add(Thread.currentThread().getName());
                        return nodes.addresses().get(1);
                    }

                    @Override
                    public int size() {
                        return 1;
                    }
                },
                NameLookups.SYSTEM);

        assertThat(threads.take()).isNotEqualTo(timers.get());
    }

    @Test
    void discoveryForgetsAddressesThatNoNodeHas() throws Exception {
        NodeWatch watch = nodes.join(
                LoopbackNodes.impatient(config(1, List.of())),
                view -> {},
                new NameLookups(host -> LOOPBACK),
                1_000,
                LoopbackNodes.JOIN_MS);
        JChannel channel = watch.member().channel();
        ResolvingPing ping = channel.getProtocolStack().findProtocol(ResolvingPing.class);
        ping.discoveryRequestReceived(channel.getAddress(), "former", new IpAddress(LOOPBACK.get(0), nodes.port(2)));

        ping.findMembers(List.of(), false, new Responses(false));

        assertThat(ping.getDynamicHostList()).doesNotContain(":" + nodes.port(2));
    }

    @Test
    void aSlowJoinHoldsUpNeitherTheStartNorTheShutdown() throws IOException {
        NameLookups lookups = new NameLookups(host -> host.equals("silent") ? silentServer.join() : LOOPBACK);
        NodeWatch watch =
                nodes.join(config(1, List.of("silent[" + nodes.port(2) + "]")), views::add, lookups, 1_000, 0);

        watch.close();

        assertThatCode(() -> new ServerSocket(nodes.port(1), 0, LOOPBACK.get(0)).close())
                .as("its reserved port is free again")
                .doesNotThrowAnyException();
    }
}

package io.corduroy.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.corduroy.transport.LinkOptions;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.slf4j.LoggerFactory;

@Execution(ExecutionMode.CONCURRENT) // they mostly wait, each on its own ports
@Tag("slow")
class NodeWatchTest {
    private final LoopbackNodes nodes = new LoopbackNodes();
    private final BlockingQueue<List<Integer>> views = new LinkedBlockingQueue<>();

    @AfterEach
    void close() {
        nodes.close();
    }

    private void awaitView(Integer... expected) throws InterruptedException {
        List<Integer> view;
        do {
            view = views.poll(60, TimeUnit.SECONDS);
            assertThat(view).as("a view until %s", List.of(expected)).isNotNull();
        } while (!view.equals(List.of(expected)));
    }

    @Test
    void listsTheMembersOldestFirst() throws Exception {
        NodeWatch oldest = nodes.join(2, new LinkedBlockingQueue<>());
        nodes.join(3, views);
        nodes.join(1, new LinkedBlockingQueue<>());

        assertThat(views.poll(20, TimeUnit.SECONDS)).isEqualTo(List.of(2, 3));
        assertThat(views.poll(20, TimeUnit.SECONDS)).isEqualTo(List.of(2, 3, 1));

        oldest.close();
        assertThat(views.poll(20, TimeUnit.SECONDS)).isEqualTo(List.of(3, 1));
    }

    /** It asks a node that is not the oldest, and hears of the others from it. */
    @Test
    void findsAllNodesThroughOne() throws Exception {
        nodes.join(2, new LinkedBlockingQueue<>());
        nodes.join(1, new LinkedBlockingQueue<>());
        WatchConfig knowsOne = new WatchConfig(
                nodes.name(),
                3,
                "127.0.0.1",
                nodes.port(3),
                List.of("127.0.0.1[" + nodes.port(1) + "]", "127.0.0.1[" + nodes.port(3) + "]"),
                Discovery.NODES,
                Optional.empty(),
                LinkOptions.defaults(),
                Optional.empty());

        nodes.join(knowsOne, views::add, 1_000);

        assertThat(views.poll(20, TimeUnit.SECONDS)).isEqualTo(List.of(2, 1, 3));
    }

    @Test
    void saysWhichAddressCannotBeHad() throws Exception {
        try (ServerSocket taken = new ServerSocket(nodes.port(1))) {
            assertThat(taken.isBound()).isTrue();
            assertThatThrownBy(() -> nodes.join(1, views))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(":" + nodes.port(1));
        }
    }

    /** As in Kubernetes: each node has an address of its own, all have the same port, and one name stands for all. */
    @Test
    @EnabledOnOs(OS.LINUX) // others have no second loopback address
    void findsNodesByAName() throws Exception {
        Discovery dns = Discovery.parse("dns:localhost,127.0.0.2").orElseThrow();
        nodes.join(nodes.config(1, "127.0.0.1", nodes.port(3), dns, LinkOptions.defaults()), views::add, 1_000);
        nodes.join(nodes.config(2, "127.0.0.2", nodes.port(3), dns, LinkOptions.defaults()), view -> {}, 1_000);

        awaitView(1, 2);
    }

    @Test
    void findsNodesInADatabase() throws Exception {
        Discovery database = Discovery.parse("jdbc:h2:mem:" + nodes.name() + ";DB_CLOSE_DELAY=-1")
                .orElseThrow();
        for (int node = 1; node <= 2; node++) {
            nodes.join(
                    nodes.config(node, "127.0.0.1", nodes.port(node), database, LinkOptions.defaults()),
                    views::add,
                    1_000);
        }

        awaitView(1, 2);
    }

    @Test
    void saysWhichDriverIsMissing() {
        Discovery database =
                Discovery.parse("jdbc:nosuch://db/nodes?password=secret").orElseThrow();

        assertThatThrownBy(() -> NodeWatch.join(
                        nodes.config(1, "127.0.0.1", nodes.port(1), database, LinkOptions.defaults()), view -> {}))
                .hasMessageStartingWith("no JDBC driver on the class path accepts jdbc:nosuch: add the driver");
    }

    @Test
    void opensAnotherChannelWhenOneHasClosedItself() throws Exception {
        NodeWatch watch = nodes.join(nodes.config(1, LinkOptions.defaults()), views::add, 50);
        nodes.join(2, new LinkedBlockingQueue<>());
        awaitView(1, 2);

        watch.member().leave();

        awaitView(2, 1);
    }

    @Test
    void joinsAgainWhenAskedTo() throws Exception {
        NodeWatch watch = nodes.join(nodes.config(1, LinkOptions.defaults()), views::add, 50);
        nodes.join(2, new LinkedBlockingQueue<>());
        awaitView(1, 2);
        GroupChannel first = watch.member();

        watch.rejoin();

        List<Integer> view;
        do {
            view = views.poll(60, TimeUnit.SECONDS);
            assertThat(view).as("a view of both").isNotNull();
        } while (view.size() < 2 || watch.member() == first);
    }

    @Test
    @ResourceLock(Resources.GLOBAL) // the logger serves all nodes
    void opensAnotherChannelAfterAnErrorInItsThread() throws Exception {
        Logger log = (Logger) LoggerFactory.getLogger(NodeWatch.class);
        NodeWatch watch = nodes.join(LoopbackNodes.impatient(nodes.config(1, LinkOptions.defaults())), views::add, 50);
        awaitView(1);
        AtomicBoolean thrown = new AtomicBoolean();
        AppenderBase<ILoggingEvent> failing = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getLevel() == Level.WARN && !thrown.getAndSet(true)) {
                    throw new OutOfMemoryError("of a test");
                }
            }
        };
        failing.start();
        log.addAppender(failing);
        log.setLevel(Level.WARN);
        try {
            watch.member().leave();

            awaitView(1);
            assertThat(thrown).isTrue();
        } finally {
            log.setLevel(null);
            log.detachAppender(failing);
        }
    }

    @Test
    void opensAnotherChannelWhenOneHangs() throws Exception {
        CountDownLatch hanging = new CountDownLatch(1);
        AtomicBoolean hung = new AtomicBoolean();
        nodes.join(
                nodes.config(1, LinkOptions.defaults()),
                view -> {
                    if (view.size() == 2 && hung.compareAndSet(false, true)) {
                        awaitForEver(hanging);
                    }
                    views.add(view);
                },
                200);
        nodes.join(2, new LinkedBlockingQueue<>());

        List<Integer> view;
        do {
            view = views.poll(60, TimeUnit.SECONDS);
            assertThat(view).as("a view of both").isNotNull();
        } while (view.size() < 2);
        hanging.countDown();
    }

    private static void awaitForEver(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

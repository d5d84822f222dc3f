package io.corduroy.server;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.EngineConfig;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.ProducerIdentity;
import io.corduroy.client.engine.SendCompletion;
import io.corduroy.client.engine.SendRequest;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.server.listener.EngineChannel;
import io.corduroy.server.listener.EngineHost;
import io.corduroy.transport.Link;
import io.corduroy.transport.loop.Loop;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A gateway's engine with blocking calls, whose client seems to be at {@link #PEER}. */
final class HostedClient extends EngineHost {
    static final String PEER = "192.0.2.7:4711";

    final List<String> received = new CopyOnWriteArrayList<>();
    final List<RuntimeException> bugs = new CopyOnWriteArrayList<>();
    final List<String> closedLinks;
    final CompletableFuture<Failure> failed = new CompletableFuture<>();
    private final Loop loop;
    private final Map<Integer, Long> sequences = new HashMap<>();
    private int consumers;

    private HostedClient(EngineConfig config, Loop loop, Dialer dialer, List<String> closedLinks) {
        super(
                config,
                loop,
                (node, client) -> dialer.dial(node, new EngineChannel() {
                    @Override
                    public void send(Frame frame) {
                        client.send(frame);
                    }

                    @Override
                    public void close(String reason) {
                        closedLinks.add(reason);
                        client.close(reason);
                    }
                }));
        this.loop = loop;
        this.closedLinks = closedLinks;
    }

    static HostedClient open(Node node, Loop loop, String user, String password, String clientId) {
        Map<String, Object> answers =
                Map.of("isWritable", true, "loop", loop, "peer", PEER, "peerCertificate", Optional.empty());
        Link<?> socket = (Link<?>) Proxy.newProxyInstance(
                Link.class.getClassLoader(),
                new Class<?>[] {Link.class},
                (self, method, arguments) -> answers.get(method.getName()));
        UUID id = UUID.randomUUID();
        EngineConfig config = new EngineConfig(
                new ClientInstanceId(id.getMostSignificantBits(), id.getLeastSignificantBits()),
                List.of(String.valueOf(node.userLinks().node())),
                clientId,
                "",
                "",
                0,
                true,
                "test",
                1,
                30_000,
                50,
                1_000);
        HostedClient client = new HostedClient(
                config,
                loop,
                node.userLinks()
                        .dialerFor(
                                socket, node.userLinks().clientOf(socket, "openwire", user, password), handler -> {}),
                new CopyOnWriteArrayList<>());
        client.<Nothing>call(done -> client.engine.open(client.nowMs(), done));
        loop.execute(() -> client.run(() -> {
            client.engine.openSession(1);
            client.engine.start();
        }));
        return client;
    }

    <T> void call(Consumer<Completion<T>> operation) {
        start(operation).join();
    }

    <T> CompletableFuture<T> start(Consumer<Completion<T>> operation) {
        CompletableFuture<T> result = new CompletableFuture<>();
        loop.execute(() -> run(() -> operation.accept(Completion.of(
                result::complete, failure -> result.completeExceptionally(new IOException(failure.toString()))))));
        return result.orTimeout(40, TimeUnit.SECONDS);
    }

    CompletableFuture<ProducerIdentity> produce(DestinationName queue, String text) {
        return start(done -> {
            int partition = engine.partitionOf(queue);
            engine.send(
                    new SendRequest(
                            1,
                            queue,
                            partition,
                            sequences.merge(partition, 1L, Long::sum),
                            false,
                            true,
                            4,
                            0,
                            0,
                            0,
                            "",
                            0,
                            Origin.HERE,
                            StandardCharsets.UTF_8.encode(text)),
                    new SendCompletion() {
                        @Override
                        public void onConfirmed(ProducerIdentity identity) {
                            done.onDone(identity);
                        }

                        @Override
                        public void onFailed(Failure failure) {
                            done.onFailed(failure);
                        }
                    });
        });
    }

    void consume(DestinationName queue) {
        this.<Nothing>call(done -> engine.openConsumer(
                new ConsumerSpec(
                        ++consumers,
                        1,
                        queue,
                        SubscriptionSpec.OF_QUEUE,
                        "",
                        ClientFrame.OpenConsumer.Mode.EXCLUSIVE,
                        1_000,
                        8 << 20),
                done));
    }

    void disconnect() {
        this.<Nothing>call(done -> {
            engine.close();
            whenDisconnected(() -> done.onDone(Nothing.NOTHING));
        });
    }

    @Override
    public boolean deliver(Delivery delivery) {
        run(() -> engine.taken(delivery.consumerId(), 1));
        return received.add(
                StandardCharsets.UTF_8.decode(delivery.message().duplicate()).toString());
    }

    @Override
    protected void onBug(RuntimeException bug) {
        bugs.add(bug);
    }

    @Override
    public void onConnectionFailed(Failure failure) {
        failed.complete(failure);
    }

    @Override
    public List<LaneRange> revoke(int consumerId, Predicate<Delivery> which) {
        return List.of();
    }

    @Override
    public List<LaneRange> drop(int consumerId, Predicate<Delivery> which) {
        return List.of();
    }

    @Override
    public List<LaneRange> recall(int consumerId, Predicate<Delivery> which) {
        return List.of();
    }

    @Override
    public void onWelcome(int link, ServerFrame.Welcome welcome) {}

    @Override
    public void onBrowsed(int consumerId) {}

    @Override
    public void onConsumerClosed(int consumerId, Failure failure) {}

    @Override
    public void onProducerOpened(int sessionId, int partition, ProducerIdentity identity) {}

    @Override
    public void onInterrupted(String why) {}

    @Override
    public void onReconnected() {}
}

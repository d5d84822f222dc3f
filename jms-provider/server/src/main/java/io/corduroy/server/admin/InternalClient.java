package io.corduroy.server.admin;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.EngineConfig;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.ProducerIdentity;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.server.listener.EngineHost;
import io.corduroy.transport.loop.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;

/** A client engine that the node runs for itself, with every right. On one loop. */
final class InternalClient extends EngineHost {
    private final Loop loop;
    private final List<Completion<Nothing>> waiting = new ArrayList<>();
    private Consumer<Delivery> deliveries = delivery -> {};
    private Consumer<Failure> consumerLost = failure -> {};
    private IntConsumer browsed = consumerId -> {};
    private boolean open;
    private boolean ended;

    InternalClient(int node, String product, long id, Loop loop, Dialer dialer) {
        super(
                new EngineConfig(
                        ClientInstanceId.internal(id),
                        List.of(String.valueOf(node)),
                        "",
                        "",
                        "",
                        0,
                        false,
                        product,
                        1,
                        InternalClients.LEADER_WAIT_MS,
                        50,
                        1_000),
                loop,
                dialer);
        this.loop = loop;
    }

    /** Connects on first use. */
    void whenOpen(Completion<Nothing> completion) {
        if (open) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        waiting.add(completion);
        if (waiting.size() == 1) {
            engine.open(
                    nowMs(),
                    Completion.of(
                            nothing -> later(() -> {
                                open = true;
                                waiting.forEach(each -> each.onDone(nothing));
                                waiting.clear();
                            }),
                            failure -> {
                                ended = true;
                                waiting.forEach(each -> each.onFailed(failure));
                            }));
        }
    }

    void consume(Consumer<Delivery> onDelivery, Consumer<Failure> onLost) {
        deliveries = onDelivery;
        consumerLost = onLost;
    }

    void whenBrowsed(IntConsumer action) {
        browsed = action;
    }

    boolean hasEnded() {
        return ended;
    }

    /** Disconnects; open transactions roll back. */
    void end() {
        ended = true;
        later(engine::close);
    }

    /** The engine must not be called from within its own call. */
    private void later(Runnable step) {
        loop.execute(() -> run(step));
    }

    @Override
    protected void onBug(RuntimeException bug) {
        loop.execute(() -> {
            throw bug;
        }); // the loop reports it
    }

    @Override
    public boolean deliver(Delivery delivery) {
        deliveries.accept(delivery);
        return true;
    }

    @Override
    public List<LaneRange> revoke(int consumerId, Predicate<Delivery> which) {
        consumerLost.accept(Failure.refused(ErrorCode.NOT_LEADER, "the partition's leader has changed"));
        return List.of();
    }

    @Override
    public List<LaneRange> drop(int consumerId, Predicate<Delivery> which) {
        return revoke(consumerId, which);
    }

    @Override
    public List<LaneRange> recall(int consumerId, Predicate<Delivery> which) {
        return List.of(); // every delivery is already being processed
    }

    @Override
    public void onConsumerClosed(int consumerId, Failure failure) {
        consumerLost.accept(failure);
    }

    @Override
    public void onConnectionFailed(Failure failure) {
        ended = true;
        consumerLost.accept(failure);
    }

    @Override
    public void onWelcome(int link, ServerFrame.Welcome welcome) {}

    @Override
    public void onBrowsed(int consumerId) {
        browsed.accept(consumerId);
    }

    @Override
    public boolean forgetRoutes(int partition) {
        return true; // a route to a topic serves one request
    }

    @Override
    public void onProducerOpened(int sessionId, int partition, ProducerIdentity identity) {}

    @Override
    public void onInterrupted(String why) {}

    @Override
    public void onReconnected() {}
}

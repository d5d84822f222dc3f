package io.corduroy.client.engine;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Queues what the engine sends on its link, and records what it tells the application. */
abstract class RecordingOutbox implements EngineOutbox {
    // The link
    int link;
    boolean open;
    final ArrayDeque<ClientFrame> toBroker = new ArrayDeque<>();
    final ArrayDeque<ServerFrame> toClient = new ArrayDeque<>();
    long wakeAtMs = Long.MAX_VALUE;
    final List<String> connects = new ArrayList<>();
    /** A machine that is there, and a process that is not. */
    String silentAddress = "";

    boolean pendingConnect;

    // The application
    final List<Delivery> delivered = new ArrayList<>();
    final List<String> events = new ArrayList<>();
    final ArrayDeque<Delivery> unseen = new ArrayDeque<>();
    boolean accepting = true;

    @Override
    public void connect(int number, String address) {
        connects.add(address);
        link = number;
        pendingConnect = !address.equals(silentAddress);
    }

    @Override
    public void send(int number, ClientFrame frame) {
        if (!open || number != link) {
            throw new AssertionError("sent on a link that is not open: " + frame);
        }
        toBroker.add(frame);
    }

    @Override
    public void onWelcome(int number, ServerFrame.Welcome welcome) {}

    @Override
    public void close(int number, String reason) {
        open = false;
        toBroker.clear();
        toClient.clear();
    }

    @Override
    public void closeAfter(int number, ClientFrame lastFrame) {
        toBroker.add(lastFrame);
    }

    @Override
    public void wakeAt(long timeMs) {
        wakeAtMs = timeMs;
    }

    @Override
    public boolean deliver(Delivery delivery) {
        if (accepting) {
            delivered.add(delivery);
            unseen.add(delivery);
        }
        return accepting;
    }

    @Override
    public List<LaneRange> revoke(int consumerId, Predicate<Delivery> which) {
        List<LaneRange> dropped = drop(consumerId, which);
        events.add("revoked " + consumerId + ": " + dropped.size());
        return dropped;
    }

    @Override
    public List<LaneRange> drop(int consumerId, Predicate<Delivery> which) {
        List<LaneRange> dropped = new ArrayList<>();
        unseen.removeIf(delivery ->
                delivery.consumerId() == consumerId && which.test(delivery) && dropped.add(delivery.range()));
        return dropped;
    }

    @Override
    public List<LaneRange> recall(int consumerId, Predicate<Delivery> which) {
        return revoke(consumerId, which);
    }

    @Override
    public void onBrowsed(int consumerId) {
        events.add("browsed " + consumerId);
    }

    @Override
    public void onConsumerClosed(int consumerId, Failure failure) {
        events.add("closed " + consumerId + ": " + failure.code());
    }

    @Override
    public void onProducerOpened(int sessionId, int partition, ProducerIdentity identity) {
        events.add("producer " + identity.number());
    }

    @Override
    public void onInterrupted(String why) {
        events.add("interrupted");
    }

    @Override
    public void onReconnected() {
        events.add("reconnected");
    }

    @Override
    public void onConnectionFailed(Failure failure) {
        events.add("failed: " + failure.kind());
    }
}

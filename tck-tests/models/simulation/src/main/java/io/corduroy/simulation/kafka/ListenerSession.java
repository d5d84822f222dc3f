package io.corduroy.simulation.kafka;

import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.simulation.network.LinkEnd;
import io.corduroy.simulation.network.SimulatedLink;
import io.corduroy.simulation.script.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The native session that the Kafka listener opens for one connection. It cannot resume, repeats nothing, and attaches to a
 * log partition with the first request for it.
 */
final class ListenerSession implements LinkEnd {

    private static final class Attachment {
        final long requestId;
        final List<ClientFrame> waiting = new ArrayList<>();
        long epoch = -1;

        Attachment(long requestId) {
            this.requestId = requestId;
        }
    }

    private record Pending(int partition, Consumer<Response> caller) {}

    /** Rises with each connection. */
    final long number;

    private final ClientInstanceId instance;
    private final LongSupplier nodeClock;
    private final SimulatedLink.Side side;
    private final Consumer<MetadataImage> images;
    private final Map<Integer, Attachment> attachments = new TreeMap<>();
    private final Map<Long, Pending> pending = new TreeMap<>();
    private final List<Runnable> whenWelcome = new ArrayList<>();
    private boolean welcome;
    private boolean closed;
    private long lastRequestId;
    private long acceptedMs;

    ListenerSession(Stage stage, String address, Consumer<MetadataImage> images) {
        this.images = images;
        instance = stage.newInstance("");
        number = instance.low();
        nodeClock = () -> stage.clockOf(address);
        side = stage.network.connect(address, this);
    }

    /** When the node accepted the connection, by its monotonic clock. */
    long acceptedMs() {
        return acceptedMs;
    }

    boolean isClosed() {
        return closed;
    }

    /** Runs an action once the session has logged in, or failed to. */
    void whenOpen(Runnable action) {
        if (welcome || closed) {
            action.run();
        } else {
            whenWelcome.add(action);
        }
    }

    /** The caller is called once, and must copy the payloads that it keeps. */
    void request(int partition, LongFunction<ClientFrame.Command> command, Consumer<Response> caller) {
        whenOpen(() -> {
            if (closed) {
                caller.accept(Response.LOST);
                return;
            }
            Attachment attachment = attachments.computeIfAbsent(partition, this::attach);
            long id = ++lastRequestId;
            pending.put(id, new Pending(partition, caller));
            if (attachment.epoch < 0) {
                attachment.waiting.add(command.apply(id));
            } else {
                side.send(command.apply(id));
            }
        });
    }

    private Attachment attach(int partition) {
        side.send(new ClientFrame.Attach(partition, ++lastRequestId));
        return new Attachment(lastRequestId);
    }

    /** The client has lost interest, but the listener has not noticed yet. */
    void abandon() {
        fail(any -> true);
    }

    void close() {
        if (welcome) {
            side.send(new ClientFrame.Bye());
        }
        side.close("closed");
        onClosed("closed");
    }

    @Override
    public void onOpened() {
        acceptedMs = nodeClock.getAsLong();
        side.send(new ClientFrame.Hello(
                ProtocolVersion.OLDEST,
                ProtocolVersion.NEWEST,
                instance,
                "",
                "",
                "",
                0,
                false,
                "simulated Kafka client"));
    }

    @Override
    public void onFrame(Frame received) {
        if (!(received instanceof ServerFrame frame)) {
            return;
        }
        Attachment attachment = attachments.get(frame.partition());
        if (frame instanceof ServerFrame.Welcome accepted) {
            welcome = true;
            images.accept(accepted.image());
            runWaiting();
        } else if (frame instanceof ServerFrame.Image changed) {
            images.accept(changed.image());
        } else if (frame instanceof ServerFrame.Refused) {
            close();
        } else if (attachment != null && attachment.requestId == frame.requestId()) {
            onAttachResponse(attachment, frame);
        } else if (attachment != null && pending.containsKey(frame.requestId())) {
            pending.remove(frame.requestId()).caller.accept(new Response(Optional.of(frame), attachment.epoch));
        }
    }

    private void onAttachResponse(Attachment attachment, ServerFrame frame) {
        if (frame instanceof ServerFrame.Attached attached) {
            attachment.epoch = attached.epoch();
            side.send(new ClientFrame.Resumed(frame.partition(), ++lastRequestId));
            attachment.waiting.forEach(side::send);
            attachment.waiting.clear();
        } else {
            attachments.remove(frame.partition());
            fail(each -> each.partition == frame.partition());
        }
    }

    @Override
    public void onClosed(String why) {
        closed = true;
        runWaiting();
        fail(any -> true);
    }

    private void runWaiting() {
        List<Runnable> actions = List.copyOf(whenWelcome);
        whenWelcome.clear();
        actions.forEach(Runnable::run);
    }

    private void fail(Predicate<Pending> which) {
        List<Pending> failed = pending.values().stream().filter(which).toList();
        pending.values().removeIf(which);
        failed.forEach(each -> each.caller.accept(Response.LOST));
    }

    @Override
    public void onWritable() {}
}

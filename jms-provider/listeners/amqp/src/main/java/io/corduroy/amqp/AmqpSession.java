package io.corduroy.amqp;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.qpid.protonj2.types.messaging.Terminus;
import org.apache.qpid.protonj2.types.transactions.Coordinator;
import org.apache.qpid.protonj2.types.transactions.TransactionalState;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Begin;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.End;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.Performative;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.SessionError;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.jspecify.annotations.Nullable;

/** A session's links and transfer windows (2.5). IDs are serial numbers of 32 bits, so they are kept in an int. */
final class AmqpSession {
    /** Link credit and the socket limit the input instead. */
    private static final int WINDOW = Integer.MAX_VALUE;

    final AmqpConnection connection;
    final SentDeliveries sent = new SentDeliveries();

    /** Chooses the queue partition. */
    final int senderKey;

    private final int channel;
    private final Map<Long, AmqpLink> links = new LinkedHashMap<>(2);
    private final Set<ConsumerLink> awaitingWindow = new LinkedHashSet<>(0);
    private int nextIncomingId;
    private int nextOutgoingId;
    private long clientWindow;
    private boolean ended;

    AmqpSession(AmqpConnection connection, int channel, Begin begin) {
        this.connection = connection;
        this.channel = channel;
        senderKey = connection.socket.gateway.newSenderKey();
        nextIncomingId = (int) begin.getNextOutgoingId();
        clientWindow = begin.getIncomingWindow();
    }

    void start() {
        write(new Begin()
                .setRemoteChannel(channel)
                .setNextOutgoingId(0)
                .setIncomingWindow(WINDOW)
                .setOutgoingWindow(WINDOW));
    }

    void execute(AmqpFrameCodec.Frame frame) throws AmqpException {
        Object performative = frame.performative();
        if (ended) { // the client has not seen the error yet
            drop(performative);
            return;
        }
        if (performative instanceof Transfer transfer) {
            nextIncomingId++;
            AmqpLink link = find(transfer.getHandle());
            if (link != null && link.isOpen()) {
                link.onTransfer(transfer, frame.payload());
            } else {
                drop(transfer);
            }
        } else if (performative instanceof Disposition disposition) {
            if (disposition.getRole() == Role.RECEIVER) { // a sender's settlement changes nothing
                sent.onDisposition(disposition);
            }
        } else if (performative instanceof Flow flow) {
            onFlow(flow);
        } else if (performative instanceof Attach attach) {
            attach(attach);
        } else if (performative instanceof Detach detach) {
            Optional.ofNullable(find(detach.getHandle())).ifPresent(link -> {
                links.remove(detach.getHandle());
                link.onDetach(detach.getClosed());
                connection.calls.addHandles(-link.chargedHandles);
            });
        } else {
            throw new AmqpException(
                    AmqpError.ILLEGAL_STATE, performative.getClass().getSimpleName() + " came within a session");
        }
    }

    private void drop(Object performative) {
        if (performative instanceof Transfer transfer && transfer.getState() instanceof TransactionalState state) {
            connection.transactions.doom(state.getTxnId(), "a message came on a link that had ended");
        }
    }

    private @Nullable AmqpLink find(long handle) {
        AmqpLink link = links.get(handle);
        if (link == null) {
            end(AmqpErrors.of(SessionError.UNATTACHED_HANDLE, "handle " + handle + " has no link"));
        }
        return link;
    }

    private void attach(Attach attach) throws AmqpException {
        if (links.containsKey(attach.getHandle())) {
            throw new AmqpException(SessionError.HANDLE_IN_USE, "handle " + attach.getHandle() + " has a link already");
        }
        Terminus target = attach.getTarget();
        AmqpLink link = attach.getRole() == Role.RECEIVER
                ? new ConsumerLink(this, attach)
                : target instanceof Coordinator ? new CoordinatorLink(this, attach) : new ProducerLink(this, attach);
        links.put(attach.getHandle(), link);
        link.attach(attach);
        connection.calls.addHandles(link.chargedHandles);
    }

    private void onFlow(Flow flow) {
        clientWindow = flow.getIncomingWindow() - (nextOutgoingId - (int) flow.getNextIncomingId());
        if (flow.hasHandle()) {
            Optional.ofNullable(find(flow.getHandle())).filter(AmqpLink::isOpen).ifPresent(link -> link.onFlow(flow));
        } else if (flow.getEcho()) {
            writeFlow(new Flow());
        }
        while (clientWindow > 0 && !awaitingWindow.isEmpty()) {
            awaitingWindow.iterator().next().onWindow();
        }
    }

    /** Takes room for one transfer frame. If there is none, the link is told when there is. */
    boolean takeWindow(ConsumerLink link) {
        if (clientWindow <= 0) {
            awaitingWindow.add(link);
            return false;
        }
        clientWindow--;
        nextOutgoingId++;
        return true;
    }

    void stopWaiting(ConsumerLink link) {
        awaitingWindow.remove(link);
    }

    void writeFlow(Flow flow) {
        write(flow.setNextIncomingId(nextIncomingId)
                .setIncomingWindow(WINDOW)
                .setNextOutgoingId(nextOutgoingId)
                .setOutgoingWindow(WINDOW));
    }

    void write(Performative performative) {
        write(performative, 0);
    }

    void write(Performative performative, int payloadBytes) {
        if (!ended) {
            connection.socket.frames.write(channel, performative, payloadBytes);
        }
    }

    void dropUnfinished() {
        links.values().forEach(AmqpLink::dropUnfinished);
    }

    /** Transactions roll back last, when their messages can no longer come back to these consumers. */
    void stop() {
        List<AmqpLink> all = List.copyOf(links.values());
        links.clear();
        connection.calls.addHandles(
                -all.stream().mapToInt(link -> link.chargedHandles).sum());
        all.stream().filter(link -> link instanceof ConsumerLink).forEach(AmqpLink::stop);
        all.forEach(AmqpLink::stop);
    }

    void end(@Nullable ErrorCondition error) {
        stop();
        write(new End().setError(error));
        ended = true;
    }
}

package io.corduroy.artemis;

import io.corduroy.artemis.wire.CoreRequest;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.GatewayConnection;
import io.corduroy.gateway.XaBranches;
import io.corduroy.transport.codec.MalformedFrameException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the sessions of a socket share, once it has logged in. */
final class CoreClient {
    private static final int SESSION_HANDLES = 4;

    /** Delivery numbers start from the clock, so that a late acknowledgment for an earlier socket matches nothing. */
    private static final int NUMBERS_PER_MS = 1_000_000;

    final CoreSocket socket;
    final ClientIds clientIds;
    final AddressResolver addresses;
    final TemporaryQueueTable temporaries;
    final LargeBodySpool spool = new LargeBodySpool();
    final LargeMessageUploads uploads;
    final OpenWork openWork = new OpenWork(this);
    private final Map<Long, CoreSession> sessions = new HashMap<>();
    private final Map<Long, Integer> handlesByChannel = new HashMap<>();
    private @Nullable XaBranches branches;
    private long lastNumber;

    /** Whether it is a JMS connection or the resource adapter's, and not a program on the Core API. */
    boolean isJms;

    CoreClient(CoreSocket socket, ClientIds clientIds) {
        this.socket = socket;
        this.clientIds = clientIds;
        addresses = new AddressResolver(this);
        temporaries = new TemporaryQueueTable(this);
        uploads = new LargeMessageUploads(socket, spool);
        lastNumber = socket.gateway.nowMs() * NUMBERS_PER_MS;
    }

    GatewayConnection connection() {
        return clientIds.use();
    }

    XaBranches branches() {
        if (branches == null) {
            branches = connection().branches();
        }
        return branches;
    }

    long nextNumber() {
        return ++lastNumber;
    }

    boolean hasSession(long channel) {
        return sessions.containsKey(channel);
    }

    void openSession(CoreRequest.CreateSession request) {
        sessions.put(request.channel(), new CoreSession(this, request.withoutCredentials()));
        chargeSession(request.channel(), request.defaultAddress().length());
    }

    /**
     * A session remembers the texts of its latest creation, each in up to two forms, for the consumer that follows. It is charged
     * for the longest so far.
     */
    void chargeSession(long channel, int textBytes) {
        int more = SESSION_HANDLES + 2 * textBytes / Gateway.HANDLE_BYTES - handlesByChannel.getOrDefault(channel, 0);
        if (more > 0 && hasSession(channel)) {
            handlesByChannel.merge(channel, more, Integer::sum);
            clientIds.current().addHandles(more);
        }
    }

    void removeSession(long channel) {
        sessions.remove(channel);
        clientIds.current().addHandles(-Objects.requireNonNull(handlesByChannel.remove(channel)));
    }

    void claimClientId(String clientId, Completion<Nothing> completion) {
        clientIds.claim(clientId, () -> handlesByChannel.values().forEach(clientIds.current()::addHandles), completion);
    }

    /** A client's threads may still send credit for a session that it has closed. */
    void execute(CoreRequest.Packet packet, int sizeBytes) throws MalformedFrameException {
        CoreSession session = sessions.get(packet.channel());
        if (session != null) {
            session.execute(packet.request(), sizeBytes);
            if (packet.request() instanceof CoreRequest.CreateQueue
                    || packet.request() instanceof CoreRequest.CreateAddress) {
                chargeSession(packet.channel(), sizeBytes);
            }
        } else if (packet.request() instanceof CoreRequest.Send || packet.request() instanceof CoreRequest.SendLarge) {
            throw new MalformedFrameException(
                    "a message was sent on the channel " + packet.channel() + ", which is not open");
        }
    }

    /** The number of this socket's consumers of a queue. */
    long consumersOf(String queue) {
        return sessions.values().stream()
                .mapToLong(each -> each.consumers.countOf(queue))
                .sum();
    }

    void onEnded() {
        sessions.values().forEach(CoreSession::onSocketEnded);
        uploads.clear();
        temporaries.onSocketEnded();
        clientIds.giveUp();
        if (branches != null) {
            branches.close();
        }
    }
}

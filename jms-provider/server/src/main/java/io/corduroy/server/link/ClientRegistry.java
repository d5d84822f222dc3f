package io.corduroy.server.link;

import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.server.access.NodeAccess;
import io.corduroy.server.heap.Heap;
import io.corduroy.server.heap.HeapLimit;
import io.corduroy.server.partition.ClientLogin;
import io.corduroy.server.partition.MirrorGateway;
import io.corduroy.transport.loop.Loop;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The connected clients: one link per client instance, one instance per client identifier (Jakarta Messaging 3.1,
 * 6.1.2). Synchronized, because links register and leave from any loop.
 */
final class ClientRegistry {

    /** A client sends Hello as soon as it is connected, so only stalled or hostile peers add up to this. */
    static final int MAX_SILENT_LINKS = 1_024;

    private final int maxLinks;
    private final Map<ClientInstanceId, ServerLink> byInstance = new HashMap<>();
    private final Map<String, ClientInstanceId> byClientId = new HashMap<>();
    private final Set<ServerLink> links = new LinkedHashSet<>();

    /** The links that have not sent Hello, oldest first. */
    private final Set<ServerLink> silent = new LinkedHashSet<>();

    private boolean closed;

    /** Counts and limits the connections of each user. */
    volatile NodeAccess access = new NodeAccess();

    /** Serves mirrors; empty for the links of the nodes' own clients. */
    volatile Optional<MirrorGateway> mirrors = Optional.empty();

    /** How many more bytes all links' {@link CommandHandoff}s may queue on other loops. */
    final AtomicLong handoffRoomBytes;

    private final Map<Loop, SharedHandoff> handoffs = new ConcurrentHashMap<>();

    /** Mirror requests whose responses, of up to 256 KiB each, are not written yet. */
    final Semaphore mirrorRequests = new Semaphore(32);

    /** The result of a registration. */
    enum Entry {
        ENTERED,
        CLIENT_ID_TAKEN,
        /** Another link of the same instance has to close first; retry afterwards. */
        OLD_LINK_PRESENT,
        /** The instance is connected as another user. */
        FOREIGN_INSTANCE
    }

    ClientRegistry(int maxLinks, Heap heap) {
        handoffRoomBytes = new AtomicLong(heap.bytes(HeapLimit.HANDOFF));
        this.maxLinks = maxLinks;
    }

    /** What the gateway connections of a loop share. */
    SharedHandoff handoffOf(Loop loop) {
        return handoffs.computeIfAbsent(loop, SharedHandoff::new);
    }

    /** Counts a new link; false if there are too many, or the node is closing. */
    synchronized boolean arrive(ServerLink link) {
        if (closed || links.size() >= maxLinks) {
            return false;
        }
        links.add(link);
        silent.add(link);
        return true;
    }

    /** The oldest link that has not sent Hello, if there are too many; the caller closes it. */
    synchronized Optional<ServerLink> takeSurplus() {
        if (silent.size() <= MAX_SILENT_LINKS) {
            return Optional.empty();
        }
        ServerLink oldest = silent.iterator().next();
        silent.remove(oldest);
        return Optional.of(oldest);
    }

    synchronized void onHello(ServerLink link) {
        silent.remove(link);
    }

    synchronized Entry enter(ClientLogin client, ServerLink link) {
        ServerLink old = byInstance.get(client.instance());
        if (old != null) {
            return old.isUser(client.user()) ? Entry.OLD_LINK_PRESENT : Entry.FOREIGN_INSTANCE;
        }
        if (!client.clientId().isEmpty() && byClientId.putIfAbsent(client.clientId(), client.instance()) != null) {
            return Entry.CLIENT_ID_TAKEN;
        }
        byInstance.put(client.instance(), link);
        return Entry.ENTERED;
    }

    synchronized Optional<ServerLink> linkOf(ClientInstanceId instance) {
        return Optional.ofNullable(byInstance.get(instance));
    }

    /** Removes a link that has detached from all partitions. */
    synchronized void leave(ServerLink link) {
        links.remove(link);
        silent.remove(link);
        link.login().ifPresent(client -> {
            if (byInstance.remove(client.instance(), link)) {
                byClientId.remove(client.clientId(), client.instance());
            }
        });
    }

    /** Rejects new links from now on, and returns the open ones. */
    synchronized List<ServerLink> close() {
        closed = true;
        return List.copyOf(links);
    }

    synchronized boolean isClosed() {
        return closed;
    }

    synchronized List<ServerLink> links() {
        return List.copyOf(links);
    }

    synchronized int count() {
        return links.size();
    }
}

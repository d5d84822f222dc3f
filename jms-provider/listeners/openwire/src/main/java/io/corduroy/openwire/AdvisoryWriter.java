package io.corduroy.openwire;

import io.corduroy.client.engine.Failure;
import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.GatewayConnection;
import io.corduroy.openwire.wire.Command;
import io.corduroy.openwire.wire.Id;
import io.corduroy.openwire.wire.WireDestination;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.transport.Link;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Announces the temporary destinations that a client is asked to reply to or opens a producer for, and those that its
 * {@link ProcessConnections} own or know, and its user's {@link TemporaryDestinationTable}. It refuses to send to any other but its own.
 */
final class AdvisoryWriter implements TemporaryDestinationTable.Follower {
    private static final int MOST = 50_000;

    /** A queue consumer's default prefetch. */
    private static final int MOST_IF_CROWDED = 1_000;

    /** Together, the siblings stay below {@link #MOST_IF_CROWDED}. */
    private static final int MOST_SHARED = 30;

    private final Gateway gateway;
    private final ProcessConnections siblings;
    private final ProcessConnections.Key key;
    private final Set<WireDestination> shared = new LinkedHashSet<>();
    private final GatewayConnection connection;
    private final Link<Command> link;
    private final Set<WireDestination> announced = new LinkedHashSet<>();
    private final Set<WireDestination> followed = new HashSet<>(0);
    private final String ownPrefix;
    private long sequence;
    private boolean follows;

    final HeartbeatBarrier echoes;

    /** The advisory consumer that a client opens by itself. */
    Id.@Nullable ConsumerId watcher;

    AdvisoryWriter(
            Gateway gateway,
            GatewayConnection connection,
            Link<Command> link,
            ProcessConnections siblings,
            Id.ConnectionId id) {
        this.gateway = gateway;
        this.connection = connection;
        this.link = link;
        this.siblings = siblings;
        echoes = new HeartbeatBarrier(link);
        ownPrefix = id.value() + ":";
        key = ProcessConnections.Key.of(connection.user(), id);
    }

    /** The action runs once the client has been told what its siblings know, because a pool uses a new connection at once. */
    void watch(Id.ConsumerId id, Runnable action) {
        watcher = id;
        List<AdvisoryWriter> others = siblings.join(key, this) ? siblings.of(key, this) : List.of();
        AtomicInteger awaited = new AtomicInteger(others.size());
        for (AdvisoryWriter sibling : others) {
            sibling.execute(() -> {
                List<WireDestination> known = Stream.concat(
                                sibling.announced.stream()
                                        .skip(Math.max(0, sibling.announced.size() - MOST_IF_CROWDED)),
                                sibling.shared.stream())
                        .toList();
                execute(() -> {
                    known.forEach(this::addIfRead);
                    if (awaited.decrementAndGet() == 0) {
                        action.run();
                    }
                });
            });
        }
        if (others.isEmpty()) {
            action.run();
        }
    }

    /** The client has a producer without a destination. The action runs once it has been told what exists. */
    void follow(Runnable action) {
        if (watcher == null || follows) {
            action.run();
        } else {
            follows = true;
            siblings.temporaries.follow(key.user(), this);
            execute(action);
        }
    }

    @Override
    public void onChange(List<WireDestination> temporaries, boolean exist) {
        execute(() -> {
            for (WireDestination each : temporaries) {
                if (exist
                        ? !isOwn(each) && !gateway.isCrowded() && link.isWritable() && followed.add(each)
                        : followed.remove(each)) {
                    connection.addDeliveryHandles(exist ? 1 : -1);
                    if (!announced.contains(each)) {
                        tell(each, exist);
                    }
                }
            }
        });
    }

    void onCreated(WireDestination own) {
        siblings.temporaries.add(key.user(), this, own);
        if (shared.size() < MOST_SHARED && shared.add(own)) {
            onEachSibling(sibling -> sibling.addIfRead(own));
        }
    }

    void onDeleted(WireDestination own) {
        siblings.temporaries.remove(key.user(), this, own);
        if (shared.remove(own)) {
            onEachSibling(sibling -> sibling.retract(own));
        }
    }

    void onEnded() {
        watcher = null;
        echoes.giveUp();
        siblings.temporaries.leave(key.user(), this);
        List.copyOf(shared).forEach(this::onDeleted);
        siblings.leave(key, this);
    }

    private void onEachSibling(Consumer<AdvisoryWriter> action) {
        siblings.of(key, this).forEach(sibling -> sibling.execute(() -> action.accept(sibling)));
    }

    private void execute(Runnable task) {
        try {
            link.loop().execute(task);
        } catch (RejectedExecutionException e) {
            // the node is stopping
        }
    }

    /** Others must not fill the buffer of a client that does not read. */
    private void addIfRead(WireDestination temporary) {
        if (link.isWritable()) {
            add(temporary);
        }
    }

    void announce(WireDestination destination) {
        if (destination.isTemporary()) {
            add(destination);
        }
    }

    /**
     * A pool may reply on any of its connections, as soon as it has the request. So that waits until the siblings' clients have
     * read the announcement. Returns false, without running the action, if there is nothing to wait for.
     */
    boolean announceToAll(WireDestination replyTo, Runnable whenKnown) {
        List<AdvisoryWriter> others = replyTo.isTemporary() && !announced.contains(replyTo) && !isOwn(replyTo)
                ? siblings.of(key, this)
                : List.of();
        announce(replyTo);
        AtomicInteger awaited = new AtomicInteger(others.size());
        for (AdvisoryWriter sibling : others) {
            sibling.execute(() -> {
                sibling.addIfRead(replyTo);
                sibling.echoes.request(() -> {
                    if (awaited.decrementAndGet() == 0) {
                        execute(whenKnown);
                    }
                });
            });
        }
        return !others.isEmpty();
    }

    private boolean isOwn(WireDestination temporary) {
        return temporary.name().startsWith(ownPrefix);
    }

    private void add(WireDestination destination) {
        if (watcher == null || isOwn(destination)) {
            return;
        }
        if (!announced.remove(destination)) {
            int most = gateway.isFull() ? MOST_SHARED : gateway.isCrowded() ? MOST_IF_CROWDED : MOST;
            while (announced.size() >= most + connection.unsettledCount()) {
                retract(announced.iterator().next());
            }
            connection.addDeliveryHandles(1);
            tell(destination, true);
        }
        announced.add(destination);
    }

    /** Returns whether the failure says that a temporary destination is gone. */
    boolean retractIfGone(WireDestination destination, Failure failure) {
        boolean gone = destination.isTemporary() && failure.code() == ErrorCode.DESTINATION_UNKNOWN;
        if (gone) {
            retract(destination);
        }
        return gone;
    }

    private void retract(WireDestination temporary) {
        if (announced.remove(temporary)) {
            connection.addDeliveryHandles(-1);
            if (!followed.contains(temporary)) {
                tell(temporary, false);
            }
        }
    }

    private void tell(WireDestination temporary, boolean exists) {
        if (watcher != null) {
            OpenWireTrace.send(link, new Command.TemporaryAdvisory(watcher, temporary, exists, ++sequence));
        }
    }
}

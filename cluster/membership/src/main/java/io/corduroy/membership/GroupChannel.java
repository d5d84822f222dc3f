package io.corduroy.membership;

import io.corduroy.transport.NameLookups;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.JChannel;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.ViewId;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.stack.Protocol;
import org.jgroups.util.ExtendedUUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One JGroups channel of this node, from joining until it leaves or is abandoned. Thread-safe. */
final class GroupChannel {
    private static final Logger LOG = LoggerFactory.getLogger(GroupChannel.class);
    private static final String NODE = "corduroy.node";
    private static final long REFUSED_RETRY_MS = 250;
    private static final int REFUSED_TRIES = 120;
    private static final int TRIES_PER_LINE = 20;

    private final WatchConfig config;
    private final Consumer<List<Integer>> onView;
    private final PeerSockets sockets;
    private final JChannel channel;
    private volatile @Nullable ViewId reported;
    private volatile boolean givenUp;

    /**
     * Builds a channel that has not joined yet.
     *
     * @throws IOException if the stack is invalid, or this node's name does not resolve
     */
    GroupChannel(WatchConfig config, NameLookups lookups, Consumer<List<Integer>> onView) throws IOException {
        this.config = config;
        this.onView = onView;
        sockets = new PeerSockets(new PeerHandshake(config.links()));
        channel = ChannelFactory.open(config, sockets, lookups);
    }

    /**
     * Joins the group, or starts it if no other member is found.
     *
     * @throws IOException as {@link NodeWatch#join}
     */
    void join() throws IOException {
        try {
            connect();
        } catch (Exception e) { // JGroups declares Exception
            leave();
            throw new IOException(
                    "cannot join the membership group of cluster " + config.cluster() + " from " + config.host() + ":"
                            + config.port() + ": " + e.getMessage(),
                    e);
        }
        // MERGE3 starts discovery on the thread of all timers, where a slow name server or database would stop the
        // heartbeats.
        for (Protocol protocol : channel.getProtocolStack().getProtocols()) {
            if (protocol instanceof org.jgroups.protocols.Discovery discovery) {
                discovery.asyncDiscovery(true);
            }
        }
    }

    /** Completes when {@link #join} has bound the port; never with a custom transport other than TCP. */
    CompletableFuture<Void> bound() {
        return sockets.bound();
    }

    /** Whether the other members are given an address for this node that is not among these. JGroups cannot change it. */
    boolean advertisesNoneOf(List<InetAddress> addresses) {
        return !addresses.contains(channel.getProtocolStack().getTransport().getExternalAddr());
    }

    private void connect() throws Exception {
        channel.name("node-" + config.node());
        channel.addAddressGenerator(() -> ExtendedUUID.randomUUID("node-" + config.node())
                .put(NODE, Integer.toString(config.node()).getBytes(StandardCharsets.US_ASCII)));
        channel.setReceiver(new Receiver() {
            @Override
            public void viewAccepted(View view) {
                onView(view);
            }
        });
        for (int tries = 1; ; tries++) {
            try {
                channel.connect(config.cluster());
                return;
            } catch (SecurityException e) { // rejected while the view holds this node's previous process
                if (tries == REFUSED_TRIES || givenUp) {
                    throw e;
                }
                if (tries % TRIES_PER_LINE == 1) {
                    LOG.info("membership join rejected, retrying: {}", e.getMessage());
                }
                TimeUnit.MILLISECONDS.sleep(REFUSED_RETRY_MS);
            }
        }
    }

    private void onView(View view) {
        if (!givenUp) {
            List<Integer> nodes = nodesOf(view);
            LOG.info("nodes: cluster={} nodes={}", config.cluster(), nodes);
            onView.accept(nodes);
            reported = view.getViewId();
        }
    }

    /** The node IDs in a view. A node that restarted quickly may appear twice, and then the newer member counts. */
    private static List<Integer> nodesOf(View view) {
        List<Integer> nodes = new ArrayList<>();
        for (Address member : view.getMembers()) {
            nodeOf(member).ifPresent(node -> {
                nodes.remove(node);
                nodes.add(node);
            });
        }
        return List.copyOf(nodes);
    }

    /** Empty for a member that is not a node. */
    static Optional<Integer> nodeOf(Address member) {
        byte[] number = member instanceof ExtendedUUID uuid ? uuid.get(NODE) : null;
        return Optional.ofNullable(number).map(text -> Integer.valueOf(new String(text, StandardCharsets.US_ASCII)));
    }

    /** For tests that inspect the protocols. */
    JChannel channel() {
        return channel;
    }

    boolean isConnected() {
        return channel.isConnected();
    }

    /** Whether JGroups is processing a view or has not delivered the newest. If that persists, the channel is stuck. */
    boolean isChangingView() {
        GMS views = channel.getProtocolStack().findProtocol(GMS.class);
        View newest = views.view();
        return views.getViewHandler().processing()
                || (newest != null && !newest.getViewId().equals(reported));
    }

    /** Leaves gracefully, so that the others need not detect a failure. Does nothing after {@link #giveUp()}. */
    void leave() {
        if (!givenUp) {
            channel.close();
            sockets.close(); // includes connections that JGroups has not accepted yet
        }
    }

    /**
     * Abandons the channel without waiting for JGroups. The port is free on return, and the others detect a failure.
     */
    void giveUp() {
        givenUp = true;
        sockets.close();
        Thread closing = new Thread(channel::close, "corduroy-end-of-channel");
        closing.setDaemon(true);
        closing.start();
    }
}

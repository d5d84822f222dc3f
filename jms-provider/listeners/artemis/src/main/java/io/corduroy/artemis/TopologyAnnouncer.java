package io.corduroy.artemis;

import io.corduroy.artemis.wire.CoreResponse;
import io.corduroy.server.config.ListenAddress;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The topology that a node announces. A client dials its entries instead of the URL, and takes the ID of the latest entry with
 * its own address as its XA identity. Any thread.
 */
final class TopologyAnnouncer {
    private final int node;
    private final LongSupplier clusterId;
    private final Supplier<Map<Integer, ListenAddress>> advertised;
    private final boolean tls;
    private final LongSupplier clockMs;
    private final BitSet slots = new BitSet();
    private View view = new View(Map.of(), List.of(), 0);

    /** The live nodes' addresses, the nodes that have gone offline, and the event number of the latest change. */
    record View(Map<Integer, ListenAddress> addresses, List<Integer> offline, long event) {}

    TopologyAnnouncer(
            int node,
            LongSupplier clusterId,
            Supplier<Map<Integer, ListenAddress>> advertised,
            boolean tls,
            LongSupplier clockMs) {
        this.node = node;
        this.clusterId = clusterId;
        this.advertised = advertised;
        this.tls = tls;
        this.clockMs = clockMs;
    }

    /** A node without an advertised address announces no other either. */
    synchronized View view() {
        Map<Integer, ListenAddress> live = advertised.get();
        Map<Integer, ListenAddress> shown = live.containsKey(node) ? live : Map.of();
        if (!shown.equals(view.addresses())) {
            List<Integer> offline = Stream.concat(view.offline().stream(), view.addresses().keySet().stream())
                    .filter(number -> !shown.containsKey(number))
                    .toList();
            view = new View(shown, offline, Math.max(view.event() + 1, clockMs.getAsLong()));
        }
        return view;
    }

    /** This node at the address that the client has dialed. Any entry with an advertised address replaces it. */
    CoreResponse.Member self(int clientVersion) {
        return new CoreResponse.Member(idOf(node), 0, null, null, clientVersion);
    }

    /**
     * Each node with the next one as its backup, which is where {@code reconnectAttempts} goes. The entry of an offline node leads
     * to the next live one, because a client without {@code ha=true} ignores a withdrawal.
     */
    List<CoreResponse.Member> entriesOf(View known, int clientVersion) {
        List<CoreResponse.Member> entries = new ArrayList<>();
        TreeMap<Integer, CoreResponse.Connector> connectors = new TreeMap<>();
        known.addresses()
                .forEach((number, address) -> connectors.put(
                        number, new CoreResponse.Connector("node-" + number, address.host(), address.port(), tls)));
        if (!connectors.isEmpty()) {
            known.offline().forEach(number -> entries.add(entryOf(number, connectors, known.event(), clientVersion)));
        }
        connectors.keySet().forEach(number -> entries.add(entryOf(number, connectors, known.event(), clientVersion)));
        return entries;
    }

    private CoreResponse.Member entryOf(
            int number, NavigableMap<Integer, CoreResponse.Connector> live, long event, int clientVersion) {
        int first = Objects.requireNonNullElse(live.ceilingKey(number), live.firstKey());
        int next = Objects.requireNonNullElse(live.higherKey(first), live.firstKey());
        return new CoreResponse.Member(
                idOf(number), event, live.get(first), next == first ? null : live.get(next), clientVersion);
    }

    /**
     * An identity that no other open socket has, so that {@code isSameRM} keeps a transaction manager from joining two
     * connections in a branch. The numbers are reused, because clients remember every identity.
     */
    synchronized int takeSlot() {
        int slot = slots.nextClearBit(0);
        slots.set(slot);
        return slot;
    }

    synchronized void freeSlot(int slot) {
        slots.clear(slot);
    }

    CoreResponse.Member entryOfSlot(int slot, int clientVersion) {
        return new CoreResponse.Member(idOf(node) + "-" + slot, 0, null, null, clientVersion);
    }

    private String idOf(int number) {
        return "corduroy-" + HexFormat.of().toHexDigits(clusterId.getAsLong()) + "-" + number;
    }
}

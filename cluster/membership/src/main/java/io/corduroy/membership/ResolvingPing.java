package io.corduroy.membership;

import io.corduroy.transport.NameLookups;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;
import org.jgroups.PhysicalAddress;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.TCPPING;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.Responses;

/**
 * TCPPING that resolves the nodes' names for every discovery round, so that it finds a node whose address has changed.
 * Public only because JGroups instantiates it.
 */
public final class ResolvingPing extends TCPPING {
    /** A round uses the previous addresses of a name that takes longer. */
    private static final long LOOKUP_MS = 2_000;

    private final Map<String, List<PhysicalAddress>> resolved = new ConcurrentHashMap<>();
    /** Where each node was when a view last had it. */
    private final Map<Integer, PhysicalAddress> lastSeen = new ConcurrentHashMap<>();

    private volatile List<String> nodes = List.of();
    private volatile NameLookups lookups = NameLookups.SYSTEM;

    /** Uses TCPPING's protocol id, so that it is the same protocol on the wire. */
    public ResolvingPing() {
        id = ClassConfigurator.getProtocolId(TCPPING.class);
    }

    /** Sets the nodes, each as {@code host[port]}. */
    void lookFor(List<String> hostsAndPorts, NameLookups names) {
        nodes = hostsAndPorts;
        lookups = names;
    }

    @Override
    public void findMembers(List<Address> wanted, boolean initialDiscovery, Responses responses) {
        CompletableFuture.allOf(nodes.stream().map(this::resolve).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, LOOKUP_MS, TimeUnit.MILLISECONDS)
                .join();
        List<PhysicalAddress> all = new ArrayList<>();
        resolved.values().forEach(all::addAll);
        initial_hosts = new CopyOnWriteArrayList<>(all); // rounds may overlap
        forgetFormerAddresses();
        super.findMembers(wanted, initialDiscovery, responses);
    }

    private CompletableFuture<Void> resolve(String node) {
        int bracket = node.lastIndexOf('[');
        int port = Integer.parseInt(node.substring(bracket + 1, node.length() - 1));
        return lookups.addressesOf(node.substring(0, bracket)).thenAccept(found -> {
            List<PhysicalAddress> addresses = new ArrayList<>();
            for (InetAddress address : found) {
                addresses.add(new IpAddress(address, port));
            }
            resolved.put(node, addresses);
        });
    }

    /**
     * TCPPING goes on asking at every address that it has ever heard of. Each dead one holds up the heartbeats for a connect
     * timeout, and another cluster may have got it.
     */
    private void forgetFormerAddresses() {
        View current = view;
        for (Address member : current == null ? List.<Address>of() : current.getMembers()) {
            PhysicalAddress address = transport.getPhysicalAddressFromCache(member);
            if (address != null) {
                GroupChannel.nodeOf(member).ifPresent(node -> lastSeen.put(node, address));
            }
        }
        dynamic_hosts.retainAll(lastSeen.values());
        lastSeen.values().forEach(dynamic_hosts::addIfAbsent);
    }
}

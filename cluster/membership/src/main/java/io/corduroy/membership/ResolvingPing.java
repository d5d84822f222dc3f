package io.corduroy.membership;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jgroups.Address;
import org.jgroups.PhysicalAddress;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.TCPPING;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.Responses;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TCPPING that resolves the nodes' names for every discovery round, so that it finds a node whose address has changed.
 * Public only because JGroups instantiates it.
 */
public final class ResolvingPing extends TCPPING {
    private static final Logger LOG = LoggerFactory.getLogger(ResolvingPing.class);

    private volatile List<String> nodes = List.of();

    /** Uses TCPPING's protocol id, so that it is the same protocol on the wire. */
    public ResolvingPing() {
        id = ClassConfigurator.getProtocolId(TCPPING.class);
    }

    /** Sets the nodes, each as {@code host[port]}. */
    void lookFor(List<String> hostsAndPorts) {
        nodes = hostsAndPorts;
    }

    @Override
    public void findMembers(List<Address> wanted, boolean initialDiscovery, Responses responses) {
        List<PhysicalAddress> resolved = new ArrayList<>();
        for (String node : nodes) {
            int bracket = node.lastIndexOf('[');
            int port = Integer.parseInt(node.substring(bracket + 1, node.length() - 1));
            try {
                for (InetAddress address : InetAddress.getAllByName(node.substring(0, bracket))) {
                    resolved.add(new IpAddress(address, port));
                }
            } catch (UnknownHostException e) {
                LOG.debug("node name does not resolve yet: {}", node, e);
            }
        }
        initial_hosts = new CopyOnWriteArrayList<>(resolved); // rounds may overlap
        super.findMembers(wanted, initialDiscovery, responses);
    }
}

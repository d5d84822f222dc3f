package io.corduroy.simulation.cluster;

import io.corduroy.metadata.ClusterImage;
import io.corduroy.replication.PeerMessage;
import io.corduroy.replication.wire.PeerFrame;
import io.corduroy.replication.wire.PeerFrame.Hello;
import io.corduroy.replication.wire.PeerFrame.Note;
import io.corduroy.replication.wire.PeerFrame.Said;
import io.corduroy.server.cluster.PeerTransport;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;

/**
 * One process's simulated peer transport. It knows the nodes of its configuration, of the metadata, and those that have
 * contacted it. It ignores decommissioned nodes.
 */
final class SimulatedPeers implements PeerTransport {

    /** The note subject that proposes a metadata record to the controller. */
    static final int PROPOSAL = 3;

    private final MachineProcess process;
    private final SimulatedCluster cluster;
    private final Hello hello;
    private final Listener listener;
    private final TreeSet<Integer> known = new TreeSet<>();
    private ClusterImage image = ClusterImage.EMPTY;

    /**
     * @param configured the nodes in its {@code cluster.nodes}
     */
    SimulatedPeers(MachineProcess process, Hello hello, Collection<Integer> configured, Listener listener) {
        this.process = process;
        this.cluster = process.machine.cluster;
        this.hello = hello;
        this.listener = listener;
        known.addAll(configured);
        known.remove(hello.node());
    }

    @Override
    public void listen() {
        cluster.peers.listen(hello.node(), (from, frame) -> process.whenAwake(() -> hear(from, frame)));
    }

    private void hear(Hello from, PeerFrame frame) {
        if (Objects.equals(image.left().get(from.node()), from.incarnation())) {
            return;
        }
        known.add(from.node());
        process.loopFor(from.node()).happen(() -> {
            if (frame instanceof Said said) {
                listener.onMessage(from.node(), said.partition(), said.message());
            } else if (frame instanceof Note note) {
                listener.onNote(from.node(), note.subject(), note.text());
            }
        });
    }

    @Override
    public void onImage(ClusterImage newer) {
        image = newer;
        cluster.judge.onImage(process, newer);
        meetAll(newer);
        known.removeAll(newer.left().keySet());
    }

    @Override
    public void meetAll(ClusterImage met) {
        known.addAll(met.nodes().keySet());
        known.remove(hello.node());
    }

    @Override
    public void meet(int node, String advertised) {
        known.add(node);
        known.remove(hello.node());
    }

    @Override
    public void send(int to, int partition, PeerMessage message) {
        process.look(); // check this node's state before its peers learn of it
        PeerMessage said = partition == 0
                ? message
                : process.partitions().get(partition - 1).said(message);
        cluster.judge.onSaid(process, partition, said);
        if (said instanceof PeerMessage.CopyOffer) {
            cluster.totals().count("offers of whole logs");
        }
        speak(to, new Said(partition, said));
    }

    @Override
    public void note(int to, int subject, ByteBuffer text) {
        speak(to, new Note(subject, text));
    }

    @Override
    public void noteAll(int subject, ByteBuffer text) {
        List.copyOf(known).forEach(to -> note(to, subject, text.duplicate()));
    }

    /** A link outlives a cut until its read timeout, but not the process at its other end. */
    @Override
    public boolean reaches(int node) {
        return cluster.mutant.watchesLinks() && known.contains(node) && cluster.peers.isOpen(hello.node(), node);
    }

    private void speak(int to, PeerFrame frame) {
        if (known.contains(to)) {
            cluster.peers.send(hello, to, frame);
        }
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException("simulated processes die");
    }
}

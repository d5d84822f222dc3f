package io.corduroy.server.lifecycle;

import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.port.ListenerProtocol;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.Loops;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The event loops of a node.
 *
 * @param main for partitions, and for the links of native clients and other nodes
 * @param listeners by group, for the connections of other protocols, whose requests cannot be parsed or decompressed in slices
 */
public record NodeLoops(Loops main, Map<String, Loops> listeners) {
    private static final int MAX_LOOPS = 16;
    private static final int FEW_PROCESSORS = 2;

    /** The listeners' loops stop first, because a connection that closes notifies its partitions. */
    public static NodeLoops start(NodeConfig config, CloseableStack resources) {
        int count = count(config);
        Loops main = resources.own("the event loops", Loops.start("corduroy", count));
        Map<String, Loops> listeners = new TreeMap<>();
        for (ListenerProtocol protocol : ListenerProtocol.configured(config)) {
            listeners.computeIfAbsent(
                    protocol.group,
                    group -> resources.own("the " + group + " event loops", Loops.start("corduroy-" + group, count)));
        }
        return new NodeLoops(main, listeners);
    }

    public List<Loop> all() {
        return Stream.concat(Stream.of(main), listeners.values().stream())
                .flatMap(group -> group.all().stream())
                .toList();
    }

    private static int count(NodeConfig config) {
        int wanted = config.get(Settings.NODE_LOOPS);
        int processors = Runtime.getRuntime().availableProcessors();
        return wanted > 0 ? wanted : processors <= FEW_PROCESSORS ? 1 : Math.min(processors, MAX_LOOPS);
    }
}

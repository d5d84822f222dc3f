package io.corduroy.server;

import io.corduroy.server.config.KafkaSettings;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.transport.Loop;
import io.corduroy.transport.Loops;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The event loops of a node.
 *
 * @param main for partitions, and for the links of native clients and other nodes
 * @param kafka for Kafka connections, whose requests cannot be parsed or decompressed in slices
 */
record NodeLoops(Loops main, Optional<Loops> kafka) {
    private static final int MAX_LOOPS = 16;
    private static final int FEW_PROCESSORS = 2;

    /** The Kafka loops stop first, because a connection that closes notifies its partitions. */
    static NodeLoops start(NodeConfig config, Closeables resources) {
        int count = count(config);
        Loops main = resources.own("the event loops", Loops.start("corduroy", count));
        return new NodeLoops(
                main,
                config.get(KafkaSettings.ADDRESS)
                        .map(address -> resources.own("the Kafka event loops", Loops.start("corduroy-kafka", count))));
    }

    List<Loop> all() {
        return Stream.concat(Stream.of(main), kafka.stream())
                .flatMap(group -> group.all().stream())
                .toList();
    }

    private static int count(NodeConfig config) {
        int wanted = config.get(Settings.NODE_LOOPS);
        int processors = Runtime.getRuntime().availableProcessors();
        return wanted > 0 ? wanted : processors <= FEW_PROCESSORS ? 1 : Math.min(processors, MAX_LOOPS);
    }
}

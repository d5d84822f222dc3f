package io.corduroy.contender;

import io.corduroy.load.BenchCallbacks;
import io.corduroy.load.Provider;
import io.corduroy.load.Result;
import io.corduroy.load.Workload;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;

/**
 * Apache Kafka through its own client. A queue is a single-partition topic with a share group, and each topic
 * subscription is a consumer group.
 */
public final class KafkaProvider implements Provider {

    static final String SHARE_GROUP = "load";

    private final String servers;

    /**
     * Connects to a broker.
     *
     * @param servers {@code host:port}
     */
    public KafkaProvider(String servers) {
        this.servers = servers;
    }

    @Override
    public LoadProducer outlet(Workload workload, int number) throws Exception {
        create(workload);
        return new KafkaLoadProducer(settings(), workload, number);
    }

    @Override
    public LoadConsumer inlet(Workload workload, int number, Arrivals arrivals) throws Exception {
        create(workload);
        return new KafkaLoadConsumer(settings(), workload, number, arrivals);
    }

    @Override
    public Result runTool(Workload workload, BenchCallbacks bench) throws Exception {
        return new PerformanceTools(servers, workload, bench).run();
    }

    private Map<String, Object> settings() {
        return new HashMap<>(Map.of("bootstrap.servers", servers));
    }

    /** Creates missing topics. The share group starts at the earliest offset, like a queue consumer. */
    private void create(Workload workload) throws Exception {
        try (Admin admin = Admin.create(settings())) {
            List<NewTopic> topics = IntStream.range(0, workload.destinations())
                    .mapToObj(i -> new NewTopic(workload.destinationName(i), 1, (short) 1))
                    .toList();
            for (var created : admin.createTopics(topics).values().values()) {
                try {
                    created.get();
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof TopicExistsException)) {
                        throw e;
                    }
                }
            }
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.GROUP, SHARE_GROUP),
                            List.of(new AlterConfigOp(
                                    new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
    }
}

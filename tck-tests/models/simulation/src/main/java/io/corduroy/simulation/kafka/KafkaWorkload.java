package io.corduroy.simulation.kafka;

import io.corduroy.simulation.records.Cleanup;
import io.corduroy.simulation.records.PartitionModel;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.script.Workload;
import io.corduroy.simulation.world.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Kafka and JMS clients on four streams: a plain one, a compacted one, one that DeleteRecords and retention trim, and the
 * output of a processor that reads the plain one.
 */
public final class KafkaWorkload implements Workload {

    private static final long SECOND_US = 1_000_000;

    private final KafkaStage stage;
    private final Chance chance;
    private final Topic plain;
    private final Topic table;
    private final Topic trimmed;
    private final List<Topic> topics = new ArrayList<>();
    private final Traffic traffic;
    private final Optional<Pipeline> pipeline;
    private final List<Follower> followers = new ArrayList<>();
    private final List<JmsSubscriber> subscribers = new ArrayList<>();
    private @Nullable Audit audit;
    /** The writers that have not finished, and the subscribers that have not started. */
    private int busy;

    public KafkaWorkload(Stage shared) {
        chance = shared.world.chance("kafka");
        stage = new KafkaStage(shared, chance);
        plain = new Topic("plain", chance.between(1, 3), Cleanup.NONE);
        table = new Topic("table", chance.between(1, 3), cleanup(true, Cleanup.NEVER));
        trimmed = new Topic(
                "trimmed",
                1,
                chance.oneIn(2)
                        ? Cleanup.NONE
                        : cleanup(chance.oneIn(2), chance.pick(List.of(1L, 8L, 3_600L)) * SECOND_US));
        topics.addAll(chance.oneIn(2) ? List.of(plain, table) : List.of(plain, table, trimmed));
        traffic = new Traffic(stage, List.copyOf(topics), chance);
        Topic output = new Topic("output", chance.between(1, 2), Cleanup.NONE);
        pipeline = chance.oneIn(2) ? Optional.of(new Pipeline(stage, plain, output, chance)) : Optional.empty();
        pipeline.ifPresent(processor -> topics.add(output));
    }

    private Cleanup cleanup(boolean compacts, long retentionUs) {
        return new Cleanup(
                compacts,
                chance.oneIn(5) ? 9 * SECOND_US : Cleanup.LEAST_LAG_US,
                chance.pick(List.of(0L, SECOND_US / 2, 3 * SECOND_US, Cleanup.NEVER, Cleanup.NEVER)),
                retentionUs);
    }

    public KafkaWorkload start() {
        KafkaClient client = new KafkaClient(stage, "administrator");
        stage.shared.connect("", admin -> create(admin, client, 0));
        return this;
    }

    private void create(ScriptedConnection admin, KafkaClient client, int index) {
        if (index < topics.size()) {
            topics.get(index).create(stage, admin, client, () -> create(admin, client, index + 1));
            return;
        }
        client.kill();
        Runnable second = chance.oneIn(3) ? () -> subscribe(JmsSubscriber.Kind.WILDCARD, this::begin) : this::begin;
        if (chance.oneIn(2)) {
            subscribe(JmsSubscriber.Kind.DURABLE, second);
        } else {
            second.run();
        }
    }

    private void subscribe(JmsSubscriber.Kind kind, Runnable next) {
        List<Topic> subscribed = kind == JmsSubscriber.Kind.WILDCARD ? topics : List.of(chance.pick(topics));
        stage.shared.connect("", connection -> {
            JmsSubscriber subscriber = new JmsSubscriber(stage, connection, kind, subscribed);
            subscribers.add(subscriber);
            subscriber.open(next);
        });
    }

    private void begin() {
        List<Topic.Partition> partitions =
                topics.stream().flatMap(topic -> topic.partitions.stream()).toList();
        follow(true, partitions);
        if (chance.oneIn(3)) {
            follow(false, partitions);
        }
        startWriters();
        if (chance.oneIn(2)) {
            Runnable started = untilFinished();
            JmsSubscriber.Kind kind = chance.oneIn(2) ? JmsSubscriber.Kind.LATE : JmsSubscriber.Kind.READER;
            stage.world.after(chance.between(0L, 10 * SECOND_US), () -> subscribe(kind, started));
        }
        audit = new Audit(stage, partitions, () -> busy > 0, new Clients());
        audit.next();
    }

    private void follow(boolean committed, List<Topic.Partition> partitions) {
        Follower follower = new Follower(stage, committed);
        followers.add(follower);
        partitions.forEach(partition -> follower.follow(partition, 0));
    }

    private void startWriters() {
        new IdempotentWriter(stage, traffic, untilFinished()).next();
        List<TransactionalProducer.Id> ids = new ArrayList<>();
        for (int i = chance.between(1, 3); i > 0; i--) {
            TransactionalProducer.Id id =
                    TransactionalProducer.Id.named("writer " + i + "/" + chance.between(0, 9), stage, chance);
            id = traffic.hasLargeTransaction() ? id.patient() : id;
            new TransactionalWriter(stage, traffic, id, untilFinished()).start(0);
            ids.add(id);
        }
        new Operator(stage, trimmed.partitions, chance.oneIn(3) ? ids : List.of()).next();
        pipeline.ifPresent(processor -> processor.start(0));
        if (chance.oneIn(3)) {
            Runnable finished = untilFinished();
            stage.shared.connect("", connection -> new JmsWriter(stage, traffic, connection, finished).start());
        }
    }

    /** Keeps the final audit waiting until the result is run. */
    private Runnable untilFinished() {
        busy++;
        return () -> busy--;
    }

    private final class Clients implements Audit.Clients {
        @Override
        public Optional<String> unfinished(List<PartitionModel.Scan> scans) {
            return subscribers.stream()
                    .flatMap(subscriber -> subscriber.model.missing(scans).stream())
                    .findFirst()
                    .or(() -> pipeline.flatMap(Pipeline::unfinished));
        }

        @Override
        public Optional<String> behind() {
            return followers.stream().flatMap(each -> each.behind().stream()).findFirst();
        }

        @Override
        public void stop() {
            followers.forEach(Follower::stop);
            pipeline.ifPresent(Pipeline::stop);
        }
    }

    @Override
    public void calmDown() {
        stage.calmDown();
    }

    @Override
    public boolean isIdle() {
        return audit != null && audit.isFinished();
    }

    @Override
    public String toString() {
        return "kafka: " + (audit == null ? "the streams and subscriptions are not created" : audit);
    }
}

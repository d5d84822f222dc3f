package io.corduroy.simulation.kafka;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.simulation.records.Judge;
import io.corduroy.simulation.records.RecordModel;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What the clients of the Kafka workload share: the run, the model, and how often they provoke faults. */
final class KafkaStage implements Judge {

    private static final int NEVER = Integer.MAX_VALUE;

    final Stage shared;
    final World world;
    final List<String> addresses;
    final RecordModel model = new RecordModel(this);
    private final int lateOneIn;
    private final int faultOneIn;
    private int clients;
    private int hashModulus = 1;
    private boolean calm;

    KafkaStage(Stage shared, Chance chance) {
        this.shared = shared;
        world = shared.world;
        addresses = shared.addresses;
        lateOneIn = chance.pick(List.of(NEVER, 30, 8, 4));
        faultOneIn = chance.pick(List.of(NEVER, NEVER, 400, 100));
    }

    int nextClientNumber() {
        return ++clients;
    }

    void useHashModulus(int logs) {
        hashModulus = logs;
    }

    /** The log partition that coordinates a group or a transactional ID. */
    int homeOf(DestinationName placementName) {
        return MetadataImage.partitionOf(placementName, hashModulus);
    }

    void calmDown() {
        calm = true;
    }

    boolean isCalm() {
        return calm;
    }

    boolean delaysRequest(Chance chance) {
        return !calm && chance.oneIn(lateOneIn);
    }

    boolean invitesFault(Chance chance) {
        return !calm && chance.oneIn(faultOneIn);
    }

    /** Continues with a response of the expected type, and repeats after a retriable error. Anything else is a violation. */
    <T> void expect(KafkaClient client, Response response, Class<T> type, Runnable again, Consumer<T> next) {
        Optional<T> frame = response.as(type);
        if (frame.isPresent()) {
            next.accept(frame.get());
        } else if (response.isRetriable()) {
            client.retry(again);
        } else {
            violated("a valid request of " + client.name + " got " + response.frame());
        }
    }

    @Override
    public long nowUs() {
        return world.nowUs();
    }

    @Override
    public long clockErrorUs() {
        return world.clockErrorMs() * 1_000;
    }

    @Override
    public void violated(String rule) {
        world.violated("kafka: " + rule);
    }

    @Override
    public void count(String event) {
        shared.totals.count("kafka: " + event);
    }
}

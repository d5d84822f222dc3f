package io.corduroy.simulation.meaning;

import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.record.CompactionMark;
import io.corduroy.broker.record.Feature;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.mirror.Fence;
import io.corduroy.simulation.world.Chance;
import java.util.Map;

/** Generates the records whose state is small, and which each have a checkpoint item of their own. */
final class RandomAdministration {
    private static final int KINDS = 10;

    private final RandomRecords out;
    private final Chance chance;

    RandomAdministration(RandomRecords out) {
        this.out = out;
        chance = out.chance;
    }

    /** About a third of the kinds at once. */
    void change(Destination destination) {
        ClientState client = out.any(out.state.clients(), any -> true).orElseThrow();
        for (int kind = 0; kind < KINDS; kind++) {
            if (chance.oneIn(3)) {
                change(kind, destination, client);
            }
        }
    }

    private void change(int kind, Destination destination, ClientState client) {
        long number = chance.between(1L, 1L << chance.between(1, 40));
        switch (kind) {
            case 0 -> out.add(out.writer.mirrorPosition(chance.between(1, 12), number));
            case 1 -> out.add(out.writer.fenceChanged(out.state.mirrors().fence(), Fence.withoutMirror(number)));
            case 2 -> out.add(out.writer.transactionDenied(client.instance(), 2, chance.between(1, 3)));
            case 3 -> out.add(out.writer.sessionClosed(client.number(), 2));
            case 4 -> out.add(out.writer.epochEnding());
            case 5 -> out.add(out.writer.duplicateIdLimit(chance.between(1, 40)));
            case 6 -> out.add(out.writer.accessPolicy(number, AccessPolicy.NONE.text()));
            case 7 -> out.add(new CompactionMark(number, number + 1, out.twins.nowMs, 2, 3).encode(destination.id()));
            case 8 ->
                destination.subscriptions().stream()
                        .filter(Subscription::isDurable)
                        .limit(20)
                        .forEach(each -> out.add(out.writer.consumerRegistered(each.id(), client.number())));
            default -> createMovable();
        }
    }

    private void createMovable() {
        DestinationName name = new DestinationName(DestinationName.Kind.TOPIC, "movable " + chance.between(1, 2));
        Destination known = out.state.destination(name);
        if (out.allows(Feature.GATHERING)) {
            out.add(
                    known == null
                            ? out.writer.movableTopicCreated(name, Map.of())
                            : out.writer.topicGathered(known.id()));
        }
    }
}

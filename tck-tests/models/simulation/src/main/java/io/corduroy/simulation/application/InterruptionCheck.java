package io.corduroy.simulation.application;

import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Gap;
import io.corduroy.simulation.world.World;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Judges what one engine reports of outages: interruptions and resumptions alternate, and a non-durable subscriber that
 * receives from two incarnations of a partition has been told of a gap by the time the connection has resumed.
 */
final class InterruptionCheck {
    private record QueuePartition(int consumerId, int partition) {}

    private final World world;
    private final String client;
    private final Map<QueuePartition, Long> firstLives = new HashMap<>();
    private final Set<Integer> told = new HashSet<>();
    private boolean interrupted;

    InterruptionCheck(World world, String client) {
        this.world = world;
        this.client = client;
    }

    boolean isInterrupted() {
        return interrupted;
    }

    void onReported(boolean nowInterrupted) {
        if (interrupted == nowInterrupted) {
            world.violated(client + " was told twice that it is " + (interrupted ? "interrupted" : "resumed"));
        }
        interrupted = nowInterrupted;
    }

    void onGap(Gap gap) {
        gap.subscribers().forEach(each -> told.add(each.consumerId()));
    }

    void onNonDurableDelivery(Delivery delivery, long life) {
        long first = firstLives.computeIfAbsent(
                new QueuePartition(delivery.consumerId(), delivery.partition()), queuePartition -> life);
        if (life != first && !interrupted && !told.contains(delivery.consumerId())) {
            world.violated(client + " was not told that consumer " + delivery.consumerId() + " lost its subscription");
        }
    }
}

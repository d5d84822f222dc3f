package io.corduroy.simulation.mirror;

import io.corduroy.client.engine.Delivery;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.simulation.history.TestMessage;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** All that the clients of a run have asked for and were told. It checks their deliveries as they happen, at whichever site. */
final class WorkHistory {

    /** In the order of their beginning, so a message's consumers come after its sender. */
    final List<Work> works = new ArrayList<>();

    final List<Work.Message> messages = new ArrayList<>();
    private final World world;
    private final Set<Work.Message> seen = new HashSet<>();
    private final Map<String, Integer> lastSeen = new HashMap<>();

    WorkHistory(World world) {
        this.world = world;
    }

    Work begin(Work.Kind kind) {
        Work work = new Work(works.size(), kind);
        works.add(work);
        return work;
    }

    Work.Message sending(Work work, DestinationName queue, String session) {
        Work.Message message = new Work.Message(messages.size(), work, queue, session);
        messages.add(message);
        work.sends.add(message);
        return message;
    }

    void acknowledging(Work work, Work.Message message) {
        work.acknowledgments.add(message);
        message.consumers.add(work);
    }

    void onConfirmed(Work work) {
        work.knownUs = Math.min(work.knownUs, world.nowUs());
    }

    Work.Message messageOf(Delivery delivery) {
        return messages.get(Math.toIntExact(TestMessage.numberOf(delivery.message())));
    }

    Work workOf(BranchId branch) {
        return works.get(branch.formatId());
    }

    /** Each queue has one consumer at a time, so its first deliveries are in send order. */
    void onSeen(Work.Message message) {
        onConfirmed(message.sentIn);
        if (message.sentIn.aborted || message.sentIn.requestedUs == Work.NEVER) {
            world.violated(message + " is delivered, but " + message.sentIn + " was not committed");
        }
        for (Work consumer : message.consumers) {
            if (consumer.knownUs != Work.NEVER || consumer.isToCommit()) {
                world.violated(message + " is delivered again after " + consumer + " has acknowledged it");
            }
        }
        if (seen.add(message)) {
            Integer last = lastSeen.put(message.route, message.number);
            if (last != null && last > message.number) {
                world.violated(message + " is first delivered after message " + last);
            }
        }
    }
}

package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupRequest.Operation;
import io.corduroy.protocol.group.GroupResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Consumers join, commit, leave, restart and stall while the coordinator crashes and fails over. */
@Tag("slow")
class GroupCoordinatorPropertyTest {
    private static final int CONSUMERS = 4;

    /** By generation, which consumer was told each assignment. */
    private final Map<Integer, Map<String, Actor>> owners = new HashMap<>();

    private TestPartition partition = new TestPartition();
    private int newestGeneration;
    private long lastOffset;
    private long confirmedOffset;

    private final class Actor {
        final GroupClient client = new GroupClient(partition, "");
        Operation next = Operation.JOIN_IN_TWO_STEPS;
        boolean waiting;
        String assignment = "";
        long offset;
        int newestWhenSent;

        void act() {
            if (waiting) {
                return;
            }
            waiting = true;
            newestWhenSent = newestGeneration;
            offset = ++lastOffset;
            client.tell(
                    switch (next) {
                        case JOIN_IN_TWO_STEPS -> client.joinRequest(next);
                        case SYNC -> client.syncRequest();
                        case COMMIT -> client.commitRequest(offset);
                        default -> client.request(next);
                    });
        }

        void onResponse(GroupResponse response) {
            assertThat(waiting).as("one response per request").isTrue();
            waiting = false;
            if (next == Operation.LEAVE || response.error() == GroupError.UNKNOWN_MEMBER_ID) {
                restart();
            } else if (!response.succeeded()) {
                assertThat(response.error())
                        .isIn(
                                GroupError.MEMBER_ID_REQUIRED,
                                GroupError.REBALANCE_IN_PROGRESS,
                                GroupError.ILLEGAL_GENERATION);
                next = Operation.JOIN_IN_TWO_STEPS;
            } else {
                assertThat(client.generation)
                        .as("the generation of a successful %s", next)
                        .isGreaterThanOrEqualTo(newestWhenSent);
                newestGeneration = Math.max(newestGeneration, client.generation);
                onSuccess(response);
            }
        }

        private void onSuccess(GroupResponse response) {
            if (next == Operation.SYNC) {
                assignment = GroupClient.assignmentOf(response);
                Map<String, Actor> told = owners.computeIfAbsent(client.generation, first -> new HashMap<>());
                assertThat(told.computeIfAbsent(assignment, first -> this)).isSameAs(this);
                assertThat(told.keySet())
                        .allMatch(each -> each.endsWith(assignment.substring(assignment.indexOf('/'))));
            } else if (next == Operation.COMMIT) {
                confirmedOffset = Math.max(confirmedOffset, offset);
            }
            next = switch (next) {
                case JOIN_IN_TWO_STEPS -> Operation.SYNC;
                case COMMIT -> Operation.HEARTBEAT;
                default -> Operation.COMMIT;
            };
        }

        void restart() {
            client.id = "";
            next = Operation.JOIN_IN_TWO_STEPS;
        }

        void reconnect() {
            waiting = false;
            client.reconnect(partition);
        }
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("seeds", 6)).map(i -> Long.getLong("first", 1) + i);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void generationsFenceAndTheGroupConverges(long seed) {
        Random random = new Random(seed);
        List<Actor> actors =
                IntStream.range(0, CONSUMERS).mapToObj(i -> new Actor()).toList();
        for (int i = random.nextInt(CONSUMERS + 1); i < CONSUMERS; i++) {
            actors.get(i).client.instanceId = "static-" + i;
        }
        actors.get(0).client.commit(0);

        for (int step = 0; step < 600; step++) {
            disturb(random, actors);
            actors.forEach(actor -> actor.client.poll().ifPresent(actor::onResponse));
        }
        for (int round = 0; round < 40; round++) {
            actors.forEach(Actor::act);
            partition.advance(1_000);
            actors.forEach(actor -> actor.client.poll().ifPresent(actor::onResponse));
        }

        assertThat(actors).map(actor -> actor.assignment).containsExactlyInAnyOrder("0/4", "1/4", "2/4", "3/4");
        assertThat(actors).map(actor -> actor.client.heartbeat()).containsOnly(GroupError.NONE);
        assertThat(actors.get(0).client.committed()).containsExactly(confirmedOffset);
        partition.crash();
        partition.assertRebuilt();
    }

    private void disturb(Random random, List<Actor> actors) {
        Actor actor = actors.get(random.nextInt(CONSUMERS));
        int choice = random.nextInt(200);
        if (choice < 140) {
            actor.act();
        } else if (choice < 180) {
            partition.settle();
        } else if (choice < 190) {
            partition.advance(random.nextInt(8_000));
        } else if (choice < 193) {
            actor.reconnect();
        } else if (choice < 195) {
            actor.reconnect();
            actor.restart();
        } else if (choice < 197) {
            actor.reconnect();
            actor.next = Operation.LEAVE;
        } else if (choice < 198) {
            partition.engine.checkpoint();
        } else {
            if (random.nextBoolean()) {
                partition.crash();
            } else {
                partition = Failover.from(partition, random);
            }
            actors.forEach(Actor::reconnect);
            assertThat(actor.client.committed().get(0)).isGreaterThanOrEqualTo(confirmedOffset);
        }
    }
}

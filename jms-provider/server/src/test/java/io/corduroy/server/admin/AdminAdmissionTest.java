package io.corduroy.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AdminAdmissionTest {
    private static final AdminRequest LIST = new AdminRequest(AdminVerb.QUEUE_LIST, Map.of());

    private final AdminAdmission admission = new AdminAdmission(4L << 30);
    private final ArrayDeque<Completion<String>> running = new ArrayDeque<>();
    private final List<String> started = new ArrayList<>();
    private final List<String> ended = new ArrayList<>();

    @Test
    void twoListsRunAtOnceAndUsersTakeTurns() {
        Stream.of("a", "a", "a", "a", "a", "b").forEach(user -> start(user, LIST));
        start("other verb", new AdminRequest(AdminVerb.NODE_STAT, Map.of()));
        assertThat(started).containsExactly("a", "a", "other verb");

        while (!running.isEmpty()) {
            running.remove().onDone("done");
        }

        assertThat(started).containsExactly("a", "a", "other verb", "a", "b", "a", "a");
        assertThat(ended).hasSize(7).containsOnly("done");
    }

    @Test
    void refusesBeyondHalfOfTheBudgetAndDrainsALongQueueWithoutRecursion() {
        start("a", LIST);
        start("a", LIST);
        for (int i = 0; i < 40_000; i++) {
            admission.<String>run("a", LIST, recording(), completion -> completion.onDone("done"));
        }
        assertThat(ended).hasSize(40_002 - (128 << 20) / 4_096).containsOnly("RESOURCE_EXHAUSTED");

        running.remove().onDone("done");

        assertThat(ended).hasSize(40_001);
    }

    @Test
    void accessRulesAreLimitedApartFromLists() {
        Stream.of("list", "list", "list").forEach(user -> start(user, LIST));
        Stream.of("acl", "acl", "acl").forEach(user -> start(user, new AdminRequest(AdminVerb.ACL_ENABLE, Map.of())));

        assertThat(started).containsExactly("list", "list", "acl", "acl");
    }

    private void start(String user, AdminRequest request) {
        admission.run(user, request, recording(), completion -> {
            started.add(user);
            running.add(completion);
        });
    }

    private Completion<String> recording() {
        return Completion.of(ended::add, failure -> ended.add(failure.code().name()));
    }
}

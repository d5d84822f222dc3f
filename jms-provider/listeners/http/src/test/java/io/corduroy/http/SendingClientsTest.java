package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SendingClientsTest {

    private static final int THREADS = 4;

    @Test
    void concurrentSendsAreStoredOnceWhileTheirClientsAreReplaced() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try (TestNode node = new TestNode()) {
            node.ok("queue/create", "name", "q");
            Callable<List<String>> sender = () -> sendUntilAClientIsReplaced(node);

            List<String> ids = new ArrayList<>();
            for (Future<List<String>> sent : threads.invokeAll(Collections.nCopies(THREADS, sender))) {
                ids.addAll(sent.get());
            }

            assertThat(ids).doesNotHaveDuplicates();
            assertThat(node.stat("q", "messages")).isEqualTo(String.valueOf(ids.size()));
        } finally {
            threads.shutdownNow();
        }
    }

    /** No more clients are in use than requests, so a further producer belongs to a replacement. */
    private static List<String> sendUntilAClientIsReplaced(TestNode node) {
        List<String> ids = new ArrayList<>();
        Set<String> producers = new HashSet<>();
        TestNode.await(() -> "a replacement among " + producers, () -> {
            for (int i = 0; i < 20; i++) {
                String id = node.ok("message/send", "name", "q").field("id").toString();
                ids.add(id);
                producers.add(id.substring(0, id.lastIndexOf('-')));
            }
            return producers.size() > THREADS;
        });
        return ids;
    }

    @Test
    void aRejectedSendDoesNotAffectTheNext() throws IOException {
        try (TestNode node = new TestNode()) {
            node.ok("queue/create", "name", "full", "max-messages", 1, "overflow", "block");
            node.ok("queue/create", "name", "free");
            node.ok("message/send", "name", "full");

            assertThat(node.post("message/send", "name", "full").field("code")).isEqualTo("RESOURCE_EXHAUSTED");
            node.ok("message/send", "name", "free");

            assertThat(node.stat("full", "messages")).isEqualTo("1");
            assertThat(node.stat("free", "messages")).isEqualTo("1");
        }
    }
}

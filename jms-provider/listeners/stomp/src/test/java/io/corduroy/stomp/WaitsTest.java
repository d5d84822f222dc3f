package io.corduroy.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.StompClient;
import io.corduroy.harness.StompClient.Frame;
import io.corduroy.protocol.AdminVerb;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing waits for a worker, subscription or connection that it does not depend on. */
@Tag("slow")
class WaitsTest extends StompFixture {
    private static final int JOBS = 24;

    private StompClient worker(int prefetch) throws IOException {
        StompClient worker = connect();
        worker.subscribe(queue, "ack:client-individual", "activemq.prefetchSize:" + prefetch);
        return worker;
    }

    /** Duplicate IDs spread one sender's messages over the queue partitions. */
    private void sendJobs() throws IOException {
        StompClient sender = connect();
        for (int job = 0; job < JOBS; job++) {
            sender.send(queue, String.valueOf(job), "JMS_CORDUROY_DuplicateId:job-" + job);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5})
    void aBusyWorkerOfAPartitionedQueueHoldsOnlyItsPrefetch(int prefetch) throws Exception {
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", name, "partitions", "4"));
        sendJobs();
        List<String> done = new ArrayList<>();
        receive(worker(prefetch), prefetch).forEach(job -> done.add(job.text()));

        StompClient other = worker(1);
        while (done.size() < JOBS) {
            Frame job = other.receive();
            done.add(job.text());
            other.settle("ACK", job);
        }

        assertThat(done).doesNotHaveDuplicates();
    }

    @Test
    void jobsThatArriveWhileBothWorkersWaitDoNotStayBehindTheBusyOne() throws Exception {
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", name, "partitions", "4"));
        StompClient busy = worker(1);
        StompClient other = worker(1);
        StompClient sender = connect();
        sender.write("BEGIN", "transaction:t");
        for (int job = 0; job < JOBS; job++) {
            sender.send(queue, String.valueOf(job), "JMS_CORDUROY_DuplicateId:job-" + job, "transaction:t");
        }
        sender.request("COMMIT", "transaction:t");

        List<String> done = new ArrayList<>(List.of(busy.receive().text()));
        while (done.size() < JOBS) {
            Frame job = other.receive();
            done.add(job.text());
            other.settle("ACK", job);
        }

        assertThat(done).doesNotHaveDuplicates();
    }

    /** A wildcard has a share on each partition, and no competitor to leave messages to. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void messagesThatExpireBehindABusyWorkerAreNotDelivered(boolean wildcard) throws Exception {
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", name, "partitions", "4"));
        StompClient sender = connect();
        for (int job = 0; job < 8 && wildcard; job++) {
            sender.subscribe(topic + "." + job, "selector:false"); // keeps the topics apart
        }
        StompClient worker = connect();
        worker.subscribe(wildcard ? topic + ".>" : queue, "ack:client-individual", "activemq.prefetchSize:1");
        IntFunction<String> to = job -> wildcard ? topic + "." + job : queue;
        sender.send(to.apply(0), "first");
        Frame first = worker.receive();
        long expiresMs = System.currentTimeMillis() + 500;
        for (int job = 0; job < 8; job++) {
            sender.send(to.apply(job), "stale", "expires:" + expiresMs, "JMS_CORDUROY_DuplicateId:job-" + job);
        }

        Await.until("they have expired", () -> System.currentTimeMillis() > expiresMs + 100);
        worker.settle("ACK", first);
        sender.send(to.apply(0), "last");

        assertThat(worker.receive().text()).isEqualTo("last");
    }

    @Test
    void aCommitDoesNotWaitForAWildcardThatWaitsForIt() throws IOException {
        StompClient client = connect();
        client.write("BEGIN", "transaction:t");
        for (int i = 0; i < 12; i++) {
            client.send(topic + "." + i, "before", "transaction:t");
        }

        client.write("SUBSCRIBE", "id:all", "destination:" + topic + ".>", "receipt:subscribed");
        client.write("SEND", new byte[0], "destination:" + topic + ".0", "transaction:t");
        client.write("COMMIT", "transaction:t", "receipt:committed");

        assertThat(client.read().header("receipt-id")).isEqualTo("committed");
    }

    @Test
    void leavingAWildcardThatWaitsHoldsUpNeitherReceiptsNorOtherSubscriptions() throws IOException {
        StompClient holder = connect();
        holder.write("BEGIN", "transaction:t");
        for (int i = 0; i < 12; i++) {
            holder.send(topic + "." + i, "open", "transaction:t");
        }
        StompClient client = connect();

        client.write("SUBSCRIBE", "id:all", "destination:" + topic + ".>");
        client.write("UNSUBSCRIBE", "id:all", "receipt:left");
        client.write("SUBSCRIBE", "id:other", "destination:" + queue, "receipt:subscribed");

        assertThat(client.read().header("receipt-id")).isEqualTo("subscribed");
        holder.request("ABORT", "transaction:t");
        assertThat(client.read().header("receipt-id")).isEqualTo("left");
    }

    @Test
    void sendsRightBehindAWildcardSubscriptionReachItInOrder() throws IOException {
        StompClient client = connect();
        for (int i = 0; i < 12; i++) {
            client.send(topic + "." + i, "before");
        }

        client.write("SUBSCRIBE", "id:all", "destination:" + topic + ".>");
        client.write("BEGIN", "transaction:t");
        for (int i = 0; i < 6; i++) {
            byte[] text = String.valueOf(i).getBytes(StandardCharsets.UTF_8);
            client.write("SEND", text, "destination:" + topic + "." + i, i < 3 ? "plain:true" : "transaction:t");
        }
        client.write("COMMIT", "transaction:t");

        assertThat(receive(client, 6).stream().map(Frame::text))
                .containsExactlyElementsOf(
                        IntStream.range(0, 6).mapToObj(String::valueOf).toList());
    }

    @Test
    void aLoginWaitsForTheConnectionThatHasJustSaidGoodbye() throws IOException {
        for (int run = 0; run < 30; run++) {
            StompClient client = connect("client-id:" + name);
            client.subscribe(topic, "activemq.subscriptionName:s");
            client.write("DISCONNECT");
            client.close();
        }

        connect("client-id:" + name);
        assertThat(raw().tryConnect(version(), "client-id:" + name).header("message"))
                .contains("in use");
    }

    @Test
    void aBrowserShowsWhatAWorkerHasPrefetchedButNotWhatItHasAcknowledged() throws IOException {
        afterSending("a", "b", "c");
        StompClient worker = worker(2);
        worker.settle("ACK", worker.receive());
        receive(worker, 2);

        StompClient page = connect();
        page.subscribe(queue, "browser:true");

        List<String> shown = new ArrayList<>();
        for (Frame next = page.receive(); !next.header("browser").equals("end"); next = page.receive()) {
            shown.add(next.text());
        }
        assertThat(shown).containsExactly("b", "c");
    }
}

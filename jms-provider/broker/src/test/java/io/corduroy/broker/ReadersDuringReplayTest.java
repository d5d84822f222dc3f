package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.port.Forwarder;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import io.corduroy.protocol.routing.VirtualQueue;
import io.corduroy.protocol.stream.StreamStart;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** No reader of a subscription passes the replay cursor. */
class ReadersDuringReplayTest extends ReplayFixture {
    private final String[] sent =
            IntStream.range(0, 100).mapToObj(Integer::toString).toArray(String[]::new);

    @Test
    void aMoveKeepsTheOrderOfARewind() {
        int target = create("target");
        startRewind();

        client.tell(admin("message.move", "from=orders", "to=target"));
        partition.settle();

        assertComplete(texts(target));
    }

    @Test
    void aBrowserSkipsNothingOfARewind() {
        startRewind();

        open(orders, SubscriptionSpec.OF_QUEUE, OpenConsumer.Mode.BROWSE, 1_000, Map.of());
        partition.settle();

        assertComplete(client.takeTexts());
    }

    @Test
    void aPurgeTakesNothingFromAFork() {
        client.send(producer, orders, sent);
        int copy = create("copy");
        client.tell(admin("queue.fork", "name=orders", "new=copy"));
        runUntilDeeperThan(copy, 0);

        client.tell(admin("message.purge", "name=orders"));
        partition.settle();

        assertThat(texts(copy)).containsExactly(sent);
        assertThat(texts(orders)).isEmpty();
    }

    @Test
    void aBindingThatStartsInThePastKeepsTheOrder() {
        partition.forwarder = Optional.of((Forwarder) Proxy.newProxyInstance(
                Forwarder.class.getClassLoader(), new Class<?>[] {Forwarder.class}, (proxy, method, arguments) -> {
                    throw new AssertionError("the queue is on the topic's partition");
                }));
        VirtualQueue virtual = VirtualQueue.of("Consumer.a.VirtualTopic.t").orElseThrow();
        int queue = create(virtual.queue().name());
        client.done(admin("topic.create", "name=VirtualTopic.t", "stream=true"));
        int topic = client.open(virtual.topic());
        client.send(producer, topic, sent);

        open(topic, virtual.binding(), OpenConsumer.Mode.SHARED, 0, Map.of(StreamStart.OPTION, "earliest"));
        client.send(producer, topic, "last");

        assertComplete(texts(queue));
    }

    private void open(
            int destination, SubscriptionSpec spec, OpenConsumer.Mode mode, int credit, Map<String, String> options) {
        client.tell(new OpenConsumer(
                1, client.nextRequest(), 1, 1, destination, spec, "", credit, mode, List.of(), options));
    }

    private void startRewind() {
        client.send(producer, orders, sent);
        drain(orders);
        client.send(producer, orders, "last");
        client.tell(admin("queue.rewind", "name=orders", "to=earliest"));
        runUntilDeeperThan(orders, 1);
    }

    private void runUntilDeeperThan(int queue, int depth) {
        while (partition.depth(queue) <= depth) {
            partition.turn();
            partition.runOneTask();
        }
        assertThat(partition.depth(queue)).isLessThan(sent.length);
    }

    private void assertComplete(List<String> texts) {
        assertThat(texts).hasSize(sent.length + 1).startsWith(sent).endsWith("last");
    }
}

package io.corduroy.broker;

import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.List;
import java.util.stream.IntStream;

/** A topic with 100 durable subscriptions, of which the ten newest are offline while the others consume. */
final class OfflineSubscribers {
    static final int ALL = 100;
    static final int ONLINE = 90;
    static final List<String> TEXTS =
            IntStream.range(0, 40).mapToObj(i -> "price " + i).toList();

    private OfflineSubscribers() {}

    static SubscriptionSpec spec(int number) {
        return new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "shop" + number, false);
    }

    static void publish(TestPartition partition) {
        partition.checking = false;
        TestClient client = TestClient.attached(partition);
        int topic = client.open(TestClient.NEWS);
        for (int number = 0; number < ALL; number++) {
            client.subscribe(1, topic, spec(number), "");
            client.closeConsumer(1, List.of());
        }
        client.send(client.producer(1), topic, TEXTS.toArray(String[]::new));
        partition.disconnect(client, true);
        for (int number = 0; number < ONLINE; number++) {
            consume(partition, number);
        }
    }

    /** Receives and acknowledges what waits for a subscription. */
    static List<ServerFrame.Deliver> consume(TestPartition partition, int number) {
        TestClient client = TestClient.attached(partition);
        client.subscribe(1, client.open(TestClient.NEWS), spec(number), "");
        List<ServerFrame.Deliver> deliveries = client.takeDeliveries();
        if (!deliveries.isEmpty()) {
            client.acknowledge(1, deliveries);
        }
        partition.disconnect(client, true);
        return deliveries;
    }

    static List<String> texts(TestPartition partition, int number) {
        return consume(partition, number).stream().map(TestClient::textOf).toList();
    }
}

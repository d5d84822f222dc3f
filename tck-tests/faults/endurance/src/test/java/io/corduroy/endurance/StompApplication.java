package io.corduroy.endurance;

import io.corduroy.harness.StompClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;

/** Connects to the next node in each round. Every other round ends as a crash does, with an unacknowledged message. */
final class StompApplication implements Application {
    private static final String QUEUE = "/queue/stomp";

    private final SecuredCluster cluster;
    private final Ledger ledger;

    StompApplication(SecuredCluster cluster, Ledger ledger) {
        this.cluster = cluster;
        this.ledger = ledger;
    }

    @Override
    public String name() {
        return "stomp";
    }

    @Override
    public void round(int number) throws Exception {
        try (StompClient client = open(1 + number % SecuredCluster.NODES.size())) {
            logIn(client);
            ledger.send(name(), bodies -> {
                for (String body : bodies) {
                    client.send(QUEUE, body, "persistent:true");
                }
            });
            client.subscribe(QUEUE, "ack:client-individual");
            for (int i = 0; i < Ledger.BATCH; i++) {
                consume(client);
            }
            String scratch = "/topic/" + SCRATCH + name() + number;
            client.subscribe(scratch, "ack:client");
            client.send(scratch, "unacknowledged");
            if (number % 2 == 0) {
                client.request("DISCONNECT");
            }
        } catch (AssertionError errorFrame) {
            throw new IOException(errorFrame);
        }
    }

    private StompClient open(int node) throws IOException {
        return new StompClient(cluster.tls()
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), cluster.port("stomp", node)));
    }

    private static void logIn(StompClient client) throws IOException {
        client.connect("1.2", "login:" + SecuredCluster.USER, "passcode:" + SecuredCluster.PASSWORD);
    }

    private void consume(StompClient client) throws IOException {
        StompClient.Frame message = client.receive();
        ledger.received(message.text());
        client.settle("ACK", message);
    }

    @Override
    public void catchUp() throws IOException {
        try (StompClient client = open(1)) {
            logIn(client);
            client.subscribe(QUEUE, "ack:client-individual");
            client.socket().setSoTimeout(2_000);
            while (true) {
                consume(client);
            }
        } catch (SocketTimeoutException silence) {
            // The queue is empty, or the caller tries again.
        }
    }

    @Override
    public void close() {}
}

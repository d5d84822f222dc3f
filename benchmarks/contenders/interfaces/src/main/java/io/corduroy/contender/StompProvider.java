package io.corduroy.contender;

import io.corduroy.contender.TextSocket.Frame;
import io.corduroy.load.Letter;
import io.corduroy.load.Provider;
import io.corduroy.load.Workload;
import java.io.IOException;
import java.net.URI;

/** STOMP 1.2 over TCP or a WebSocket. Each send waits for its receipt, and each message is acknowledged by itself. */
public final class StompProvider implements Provider {

    private final URI url;

    /** @param url with the scheme {@code tcp} or {@code ws} */
    public StompProvider(String url) {
        this.url = URI.create(url);
    }

    private TextSocket connect() throws IOException {
        TextSocket socket = new TextSocket(url);
        socket.write("CONNECT\naccept-version:1.2\nhost:localhost\n\n\0");
        socket.read().require("CONNECTED");
        return socket;
    }

    @Override
    public LoadProducer outlet(Workload workload, int number) throws IOException {
        TextSocket socket = connect();
        String head = "SEND\ndestination:" + workload.destinationName(0)
                + "\ndestination-type:ANYCAST\npersistent:true\nreceipt:sent\ncontent-length:";
        return new BlockingProducer(
                letter -> {
                    byte[] body = workload.body(letter);
                    socket.write(head + body.length + "\n\n", body, "\0");
                    socket.read().require("RECEIPT");
                },
                socket);
    }

    @Override
    public LoadConsumer inlet(Workload workload, int number, Arrivals arrivals) throws IOException {
        TextSocket socket = connect();
        Thread reader = new Thread(() -> receive(socket, arrivals), "consumer");
        return new LoadConsumer() {
            @Override
            public void start() throws IOException {
                socket.write("SUBSCRIBE\nid:0\ndestination:" + workload.destinationName(0)
                        + "\nsubscription-type:ANYCAST\nack:client-individual\n\n\0");
                reader.start();
            }

            @Override
            public void close() throws IOException {
                try (socket) {
                    socket.write("DISCONNECT\nreceipt:end\n\n\0");
                    reader.join();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new IOException(e);
                }
            }
        };
    }

    private static void receive(TextSocket socket, Arrivals arrivals) {
        try {
            for (Frame frame = socket.read(); !frame.firstLine().equals("RECEIPT"); frame = socket.read()) {
                socket.write("ACK\nid:" + frame.require("MESSAGE").headers().get("ack") + "\n\n\0");
                arrivals.arrived(
                        Letter.of(frame.body()), "true".equals(frame.headers().get("redelivered")));
            }
        } catch (IOException e) {
            arrivals.failed(e);
        }
    }
}

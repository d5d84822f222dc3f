package example;

import io.corduroy.client.CorduroyConnectionFactory;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;

/** Serves HTTP on its own Netty, and sends the response through the broker whose URL is the argument. */
public final class Web {
    public static void main(String[] args) {
        // With "var", this compiles for jakarta.jms and for javax.jms.
        try (var jms = new CorduroyConnectionFactory(args[0]).createContext()) {
            var server = HttpServer.create()
                    .host("127.0.0.1")
                    .port(0)
                    .handle((request, response) -> response.sendString(Mono.just("pong")))
                    .bindNow();
            String body = HttpClient.create()
                    .get()
                    .uri("http://127.0.0.1:" + server.port())
                    .responseContent()
                    .aggregate()
                    .asString()
                    .block();
            server.disposeNow();

            var queue = jms.createTemporaryQueue();
            jms.createProducer().send(queue, body);
            System.out.println("received: " + jms.createConsumer(queue).receiveBody(String.class, 60_000));
        }
    }
}

package io.corduroy.contender;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.load.JmsProvider;
import io.corduroy.load.Provider;
import io.corduroy.load.Workload;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.net.URI;
import java.util.Base64;

/** Sends through the HTTP API on kept connections. The API cannot consume, so the consumer is a JMS listener. */
public final class HttpProvider implements Provider {

    private final URI url;
    private final JmsProvider jms;

    /** @param url of the API; the port for Corduroy's client is the next one */
    public HttpProvider(String url) {
        this.url = URI.create(url);
        jms = new JmsProvider(
                new CorduroyConnectionFactory("corduroy://" + this.url.getHost() + ":" + (this.url.getPort() + 1)));
    }

    @Override
    public LoadProducer outlet(Workload workload, int number) throws IOException {
        TextSocket socket = new TextSocket(url);
        String head = "POST /api/v1/message/send HTTP/1.1\r\nHost: " + url.getAuthority()
                + "\r\nContent-Type: application/json\r\nContent-Length: ";
        String start = "{\"name\": \"" + workload.destinationName(0) + "\", \"base64\": \"";
        return new BlockingProducer(
                letter -> {
                    byte[] body = Base64.getEncoder().encode(workload.body(letter));
                    socket.write(head + (start.length() + body.length + 2) + "\r\n\r\n" + start, body, "\"}");
                    socket.read().require("HTTP/1.1 200");
                },
                socket);
    }

    @Override
    public LoadConsumer inlet(Workload workload, int number, Arrivals arrivals) throws JMSException {
        return jms.inlet(workload, number, arrivals);
    }
}

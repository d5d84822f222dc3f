package io.corduroy.cli.protocols;

import io.corduroy.harness.StompClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

final class StompEndpoint implements Endpoint.WithQueues {
    private static final String REPLIES = "/temp-queue/replies";

    private final StompClient client;

    StompEndpoint(int port) throws IOException {
        client = new StompClient(port).connect("1.2");
        client.subscribe("/topic/" + STREAM);
        client.subscribe(REPLIES);
    }

    @Override
    public String column() {
        return "STOMP";
    }

    @Override
    public void publish(Map<String, String> fields) throws IOException {
        client.send(
                "/topic/" + STREAM,
                fields.getOrDefault("body", ""),
                fields.keySet().stream()
                        .filter(name -> !name.equals("body"))
                        .map(name -> name + ":" + fields.get(name))
                        .toArray(String[]::new));
    }

    @Override
    public Map<String, String> next() throws IOException {
        StompClient.Frame frame = client.receive();
        Map<String, String> fields = new HashMap<>(frame.headers());
        Endpoint.put(fields, "body", frame.text().isEmpty() ? null : frame.text());
        return fields;
    }

    @Override
    public Object request(String queue) throws IOException {
        client.send("/queue/" + queue, "ping", "reply-to:" + REPLIES, "correlation-id:" + queue);
        return queue;
    }

    @Override
    public void serve(String queue) throws IOException {
        client.subscribe("/queue/" + queue);
        StompClient.Frame request = client.receive();
        String id = request.headers().getOrDefault("correlation-id", request.header("message-id"));
        client.send(request.header("reply-to"), "pong", "correlation-id:" + id);
    }

    @Override
    public List<Object> reply() throws IOException {
        StompClient.Frame reply = client.receive();
        return List.of(reply.text(), reply.header("correlation-id"));
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}

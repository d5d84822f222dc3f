package io.corduroy.scale.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.http.HttpRouter;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The HTTP routes that are not verbs, and what all routes share: bodies, headers and unread responses. */
final class HttpInputs implements Catalogue {
    private static final String SEND = AdminCalls.API + "message/send";
    private static final String BROWSE = AdminCalls.API + "message/browse";
    private static final String DOWNLOAD = AdminCalls.API + "message/download";
    private static final String CHECK = AdminCalls.API + "session/check";
    private static final List<String> READS = List.of(
            "/", "/health/live", "/health/ready", "/health/traffic", "/metrics", AdminCalls.API + "openapi.json");
    private static final List<String> WITHOUT_ARGUMENTS = Stream.of(
                    "session/open", "session/close", "node/resources", "node/history")
            .map(name -> AdminCalls.API + name)
            .toList();

    private static final int BODY_BYTES = 256 << 10;
    private static final int CALLERS = Target.size(8, 200);

    /** Below the limit of 256, so that the calls in between do not displace them. */
    private static final int CONNECTIONS = Target.size(48, 250);

    @Override
    public Set<String> entryPoints() {
        Set<String> routes = new HashSet<>(HttpRouter.all());
        routes.removeAll(VerbInputs.entryPointsOf(AdminVerb.values()));
        return routes;
    }

    @Override
    public List<CostlyInput> inputs() {
        return List.of(
                VerbInputs.input("http: largest bodies", Set.copyOf(WITHOUT_ARGUMENTS), HttpInputs::largestBodies),
                VerbInputs.input(
                        "http: unfinished requests and unread responses", Set.copyOf(READS), HttpInputs::unfinished),
                VerbInputs.input(
                                "http: depths of many queues",
                                Set.of(
                                        "/api/jolokia",
                                        "/console/jolokia",
                                        "/metrics/queues",
                                        AdminCalls.API + "queue/depth"),
                                HttpInputs::depths)
                        .withSettings("http.jolokia=true")
                        .spoilingServer(),
                VerbInputs.input("http: most checks of rights", Set.of(CHECK), HttpInputs::mostChecks),
                VerbInputs.input("http: largest sends", Set.of(SEND), HttpInputs::largestSends),
                VerbInputs.input("http: cursors on large messages", Set.of(BROWSE), HttpInputs::cursors),
                VerbInputs.input(
                        "http: unread downloads of a body beyond the heap", Set.of(DOWNLOAD), HttpInputs::downloads),
                VerbInputs.input("http: messages that grow as JSON", Set.of(BROWSE), HttpInputs::growingMessages));
    }

    private static void largestBodies(Target target, AdminCalls calls) throws Exception {
        List<String> bodies = List.of(
                "{\"a\":[" + "{},".repeat(BODY_BYTES / 3 - 10) + "{}]}",
                "{\"a\":" + "[".repeat(BODY_BYTES - 10),
                "{\"a\":" + "9".repeat(BODY_BYTES - 10) + "}",
                "{}");
        for (String path : WITHOUT_ARGUMENTS) {
            AdminCalls.inParallel(CALLERS, Target.size(8, 1_200), i -> calls.post(path, bodies.get(i % bodies.size())));
            assertThat(calls.post(path, "{}").statusCode()).isEqualTo(200);
        }
    }

    private static void mostChecks(Target target, AdminCalls calls) throws Exception {
        String check = "{\"operation\":\"topic/delete\",\"name\":\"corduroy.wildcard:" + "*.".repeat(500) + ">\"}";
        String most = "{\"checks\":[" + String.join(",", Collections.nCopies(100, check)) + "]}";
        AdminCalls.inParallel(CALLERS, Target.size(8, 1_200), i -> calls.post(CHECK, most));

        assertThat(calls.post(CHECK, most).statusCode()).isEqualTo(200);
        assertThat(calls.post(CHECK, most.replace("[", "[" + check + ",")).statusCode())
                .isEqualTo(400);
    }

    private static void depths(Target target, AdminCalls calls) throws Exception {
        calls.must(AdminVerb.QUEUE_CREATE, "name", "one");
        String name = "\u20ac".repeat(1_000);
        AdminCalls.inParallel(
                16, Target.size(100, 5_000), i -> calls.tries(AdminVerb.QUEUE_CREATE, Map.of("name", name + i)));

        String read = "{\"type\":\"read\",\"mbean\":\"org.apache.activemq:type=Broker,brokerName=" + "b".repeat(1_000)
                + ",destinationType=Queue,destinationName=*\"%s}";
        int callers = Target.size(4, 24);
        for (String attribute : List.of("", ",\"attribute\":\"QueueSize\"")) {
            String bulk = "[" + String.join(",", Collections.nCopies(100, read.formatted(attribute))) + "]";
            AdminCalls.inParallel(
                    callers, callers, i -> calls.post(i % 2 == 0 ? "/api/jolokia" : "/console/jolokia", bulk));
        }
        AdminCalls.inParallel(callers, callers, i -> calls.get("/metrics/queues"));
        AdminCalls.inParallel(CALLERS, CALLERS, i -> calls.get(AdminCalls.API + "queue/depth?name=one"));
        assertThat(calls.get("/metrics/queues?pattern=o*").body()).contains("corduroy_queue_messages{name=\"one\"} 0");
    }

    private static void unfinished(Target target, AdminCalls calls) throws Exception {
        String post = "POST " + SEND + " HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\n";
        String largeBody = " ".repeat(BODY_BYTES - 2) + "{}";
        String body = post + "Content-Length: " + BODY_BYTES + "\r\n\r\n" + " ".repeat(BODY_BYTES - 1);
        String chunks = post + "Transfer-Encoding: chunked\r\n\r\n" + "1\r\n \r\n".repeat(Target.size(1_000, 20_000));
        String headers = post + "a:b\n".repeat(5_000);
        String unread = "GET " + AdminCalls.API + "openapi.json HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";
        for (String start : List.of(body, chunks, headers, unread)) {
            List<Socket> sockets = new ArrayList<>();
            try {
                for (int i = 0; i < CONNECTIONS; i++) {
                    Socket socket = new Socket();
                    sockets.add(socket);
                    socket.setReceiveBufferSize(1_024);
                    socket.connect(target.httpAddress());
                    write(socket, start);
                }
                assertThat(calls.get("/health/live").statusCode()).isEqualTo(200);
                assertThat(calls.post(AdminCalls.path(AdminVerb.NODE_STAT), "{}")
                                .statusCode())
                        .isEqualTo(200);
                if (start.equals(body)) {
                    awaitStatus(calls, largeBody, 503);
                }
            } finally {
                for (Socket socket : sockets) {
                    socket.close();
                }
            }
        }
        awaitStatus(calls, largeBody, 200);
        for (String path : READS) {
            AdminCalls.inParallel(CALLERS, CALLERS, i -> calls.get(path + "?" + "a=b&".repeat(4_000)));
            assertThat(calls.get(path).statusCode()).isEqualTo(200);
        }
    }

    private static void write(Socket socket, String text) throws IOException {
        try {
            socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        } catch (SocketException e) {
            // The server has refused the request before its end.
        }
    }

    /** The server reads its connections in no particular order. */
    private static void awaitStatus(AdminCalls calls, String body, int status) throws Exception {
        for (int attempt = 0;
                calls.post(AdminCalls.path(AdminVerb.NODE_STAT), body).statusCode() != status;
                attempt++) {
            assertThat(attempt).as("attempts to get status %d", status).isLessThan(2_000);
        }
    }

    private static void largestSends(Target target, AdminCalls calls) throws Exception {
        calls.must(AdminVerb.QUEUE_CREATE, "name", "posted");
        String text = AdminCalls.json(Map.of("name", "posted", "text", "x".repeat(BODY_BYTES - 100)));
        String properties = IntStream.range(0, 9_900)
                .mapToObj(i -> "\"p" + i + "\":1")
                .collect(Collectors.joining(",", "{\"name\":\"posted\",\"properties\":{", "}}"));
        AdminCalls.inParallel(CALLERS, 2 * CALLERS, i -> calls.post(SEND, i % 2 == 0 ? text : properties));
        assertThat(calls.post(SEND, text).statusCode()).isEqualTo(200);
        assertThat(calls.post(SEND, properties).statusCode()).isEqualTo(200);
        calls.must(AdminVerb.QUEUE_DELETE, "name", "posted", "force", "true");
    }

    /** Even at the quick size, 32 cursors that each read the queue ahead would need more than twice the heap. */
    private static void cursors(Target target, AdminCalls calls) throws Exception {
        for (int partitions : List.of(1, Target.size(2, 64))) {
            calls.must(AdminVerb.QUEUE_CREATE, "name", "scans", "partitions", String.valueOf(partitions));
            int messages = Target.size(12, 120);
            byte[] body = new byte[900_000];
            new Random(1).nextBytes(body);
            try (JMSContext jms = target.factory().createContext()) {
                for (int i = 0; i < messages; i++) {
                    jms.createProducer().setProperty("JMSXGroupID", "g" + i).send(jms.createQueue("scans"), body);
                }
            }
            AdminCalls.inParallel(
                    Target.size(4, 40),
                    40,
                    i -> calls.post(
                            BROWSE,
                            AdminCalls.json(Map.of(
                                    "name", "scans", "count", "1", "newest-first", String.valueOf(i % 2 == 1)))));
            if (partitions == 1) {
                assertThat(pageThrough(calls, "scans").split("\"id\":", -1)).hasSize(messages + 1);
            }
            calls.must(AdminVerb.QUEUE_DELETE, "name", "scans", "force", "true");
        }
    }

    /** The body is small when compressed, so only the download has its full size. */
    private static void downloads(Target target, AdminCalls calls) throws Exception {
        int length = 160 << 20;
        try (JMSContext jms = new CorduroyConnectionFactory(target.url() + "?compression=zstd").createContext()) {
            jms.createProducer().send(jms.createQueue("zeros"), new byte[length]);
        }
        Matcher row = Pattern.compile("\"id\":\"[^\"]+\",\"address\":\"[^\"]+\"")
                .matcher(calls.post(BROWSE, "{\"name\":\"zeros\"}").body());
        assertThat(row.find()).isTrue();
        String query = "{\"name\":\"zeros\"," + row.group() + "}";
        String request = "POST " + DOWNLOAD + " HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\n"
                + "Content-Length: " + query.length() + "\r\n\r\n" + query;
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < CONNECTIONS; i++) {
                Socket socket = new Socket();
                sockets.add(socket);
                socket.connect(target.httpAddress());
                write(socket, request);
                assertThat(new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII))
                        .isIn("HTTP/1.1 200", "HTTP/1.1 503");
            }
            assertThat(sockets.get(0).getInputStream().transferTo(OutputStream.nullOutputStream()))
                    .isGreaterThan(length);
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
        calls.must(AdminVerb.QUEUE_DELETE, "name", "zeros", "force", "true");
    }

    private static void growingMessages(Target target, AdminCalls calls) throws Exception {
        int properties = Target.size(20_000, 400_000);
        try (JMSContext jms = new CorduroyConnectionFactory(target.url() + "?compression=zstd").createContext()) {
            Queue queue = jms.createQueue("growing");
            Message crowded = jms.createMessage();
            for (int i = 0; i < properties; i++) {
                crowded.setBooleanProperty("p" + i, true);
            }
            jms.createProducer().send(queue, crowded);
            jms.createProducer()
                    .setProperty("s", "\u0001".repeat(Target.size(10_000, 800_000)))
                    .send(queue, "");
            for (int i = 0; i < Target.size(10, 100); i++) {
                jms.createProducer().send(queue, "\u0001".repeat(100_000));
            }
        }
        AdminCalls.inParallel(
                Target.size(4, 40),
                Target.size(4, 40),
                i -> calls.post(BROWSE, AdminCalls.json(Map.of("name", "growing", "count", "100"))));
        String selector = "s LIKE '%b%' OR ".repeat(Target.size(400, 100)) + "FALSE";
        AdminCalls.inParallel(
                4, 4, i -> calls.post(BROWSE, AdminCalls.json(Map.of("name", "growing", "selector", selector))));
        assertThat(pageThrough(calls, "growing")).contains("\"properties-omitted\":" + (properties - 1_000));
        calls.must(AdminVerb.QUEUE_DELETE, "name", "growing", "force", "true");
    }

    private static String pageThrough(AdminCalls calls, String queue) throws Exception {
        StringBuilder pages = new StringBuilder();
        Map<String, String> query = AdminCalls.arguments("name", queue, "count", "100");
        while (true) {
            HttpResponse<String> page = calls.post(BROWSE, AdminCalls.json(query));
            assertThat(page.statusCode()).as("%.300s", page.body()).isEqualTo(200);
            pages.append(page.body());
            Matcher cursor = Pattern.compile("\"cursor\":\"([^\"]+)\"").matcher(page.body());
            if (!cursor.find()) {
                return pages.toString();
            }
            query.put("cursor", cursor.group(1));
        }
    }
}

package io.corduroy.scale.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs verbs over a client connection and over HTTP, and checks that each succeeds or is clearly refused. */
final class AdminCalls implements AutoCloseable {
    static final String API = "/api/v1/";

    private static final Set<Integer> CLEAR_STATUSES = Set.of(200, 400, 404, 405, 409, 410, 413, 503);
    private static final Set<String> UNCLEAR_CODES = Set.of("INTERNAL", "PROTOCOL", "PARTITION_FAILED", "NOT_LEADER");

    final AdminConnection connection;
    private final Target target;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final AtomicInteger responded = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();

    /** A task with its number. */
    interface Task {
        void run(int number) throws Exception;
    }

    AdminCalls(Target target) throws JMSException {
        this.target = target;
        connection = (AdminConnection) target.factory().createConnection();
    }

    static String path(AdminVerb verb) {
        return API + verb.key().replace('.', '/');
    }

    static Map<String, String> arguments(String... namesAndValues) {
        Map<String, String> arguments = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            arguments.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return arguments;
    }

    /** Runs tasks on so many threads, and fails if one does. */
    static void inParallel(int threads, int tasks, Task task) throws InterruptedException, ExecutionException {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            List<Future<Integer>> results = IntStream.range(0, tasks)
                    .mapToObj(number -> pool.submit(() -> {
                        task.run(number);
                        return number;
                    }))
                    .toList();
            for (Future<Integer> result : results) {
                result.get();
            }
        } finally {
            pool.shutdownNow();
        }
    }

    /** A call that must succeed. */
    List<Map<String, String>> must(AdminVerb verb, String... namesAndValues) throws JMSException {
        List<Map<String, String>> rows = connection.administer(verb, arguments(namesAndValues));
        responded.incrementAndGet();
        return rows;
    }

    /** Makes a call as a frame and then over HTTP; both must succeed. */
    void mustBothWays(AdminVerb verb, String... namesAndValues) throws JMSException, IOException, InterruptedException {
        must(verb, namesAndValues);
        assertThat(post(path(verb), json(arguments(namesAndValues))).statusCode())
                .isEqualTo(200);
    }

    /** Returns whether the call succeeded. */
    boolean tries(AdminVerb verb, Map<String, String> arguments) {
        try {
            connection.administer(verb, arguments);
            return count(true);
        } catch (JMSException e) {
            assertThat(Arrays.stream(ErrorCode.values())
                            .map(ErrorCode::name)
                            .filter(code -> !UNCLEAR_CODES.contains(code)))
                    .as("%s: %.300s", verb.key(), e)
                    .contains(e.getErrorCode());
            return count(false);
        }
    }

    /** Makes the same call on many threads at once, half of them over HTTP; returns how many succeeded. */
    int flood(int threads, AdminVerb verb, String... namesAndValues) throws InterruptedException, ExecutionException {
        AtomicInteger successes = new AtomicInteger();
        Map<String, String> arguments = arguments(namesAndValues);
        String path = path(verb) + (verb.isList() ? "?count=10000" : "");
        inParallel(threads, threads, number -> {
            if (number % 2 == 0
                    ? tries(verb, arguments)
                    : post(path, json(arguments)).statusCode() == 200) {
                successes.incrementAndGet();
            }
        });
        return successes.get();
    }

    /** The values must need no escapes. */
    static String json(Map<String, String> members) {
        return members.entrySet().stream()
                .map(member -> '"' + member.getKey() + "\":\"" + member.getValue() + '"')
                .collect(Collectors.joining(",", "{", "}"));
    }

    HttpResponse<String> post(String path, String body) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(target.http(path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(target.http(path)));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode())
                .as("%.100s: %.300s", response.uri(), response.body())
                .isIn(CLEAR_STATUSES);
        if (!count(response.statusCode() == 200)) {
            assertThat(response.body()).contains("\"message\":");
        }
        return response;
    }

    private boolean count(boolean gotAResponse) {
        (gotAResponse ? responded : refused).incrementAndGet();
        return gotAResponse;
    }

    String outcome() {
        return responded + " answered, " + refused + " refused";
    }

    @Override
    public void close() throws JMSException {
        connection.close();
    }
}

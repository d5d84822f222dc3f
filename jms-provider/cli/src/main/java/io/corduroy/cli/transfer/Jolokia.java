package io.corduroy.cli.transfer;

import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Reads and calls Classic's MBeans through the Jolokia endpoint of its web console. */
final class Jolokia {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .build();
    private final URI url;
    private final String credentials;

    /** Logs in as the user in the URL, or else as the broker's. */
    Jolokia(URI url, ForeignBroker broker) {
        this.url = URI.create(url.toString().replace(url.getRawUserInfo() + "@", ""));
        credentials = url.getUserInfo() != null
                ? url.getUserInfo()
                : broker.user().isEmpty() ? "" : broker.user() + ":" + broker.password();
    }

    /** The attributes of each MBean that matches a pattern. */
    List<Object> read(String pattern, String... attributes) throws JMSException {
        Object response = post(Map.of(
                "type",
                "read",
                "mbean",
                pattern,
                "attribute",
                List.of(attributes),
                "config",
                Map.of("ignoreErrors", true)));
        return JsonTree.number(response, "status") == 404 ? List.of() : JsonTree.items(valueOf(response));
    }

    void call(String bean, String operation, String argument) throws JMSException {
        valueOf(post(Map.of("type", "exec", "mbean", bean, "operation", operation, "arguments", List.of(argument))));
    }

    private Object valueOf(Object response) throws JMSException {
        if (JsonTree.number(response, "status") != 200) {
            throw new JMSException(url + " has refused a request: " + JsonTree.text(response, "error"));
        }
        return JsonTree.field(response, "value");
    }

    private Object post(Map<String, Object> request) throws JMSException {
        HttpRequest.Builder builder = HttpRequest.newBuilder(url)
                .timeout(TIMEOUT)
                .header("Content-Type", "application/json")
                .header(
                        "Origin",
                        url.getScheme() + "://" + url.getRawAuthority()) // Classic refuses a request without one
                .POST(HttpRequest.BodyPublishers.ofString(JsonTree.format(request)));
        if (!credentials.isEmpty()) {
            builder.header(
                    "Authorization",
                    "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8)));
        }
        try {
            HttpResponse<String> response = http.send(builder.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new JMSException(
                        url + " responds with HTTP status " + response.statusCode()
                                + "; --management-url is usually http://USER:PASSWORD@HOST:8161/api/jolokia/",
                        ErrorCode.INVALID_ARGUMENT.name());
            }
            return JsonTree.parse(response.body());
        } catch (IOException e) {
            throw new JMSException("cannot reach " + url + ": " + e, "CONNECTION_LOST", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new JMSException("interrupted while waiting for " + url, null, e);
        }
    }
}

package io.corduroy.server.admin;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Passes JMX calls to the {@link AdminService}. Throws only JDK exceptions, which any JMX client can deserialize. */
public record AdministrationBean(AdminService service) implements AdministrationMXBean {
    private static final int TIMEOUT_MINUTES = 10;

    @Override
    public List<Map<String, String>> execute(String verb, String arguments) {
        CompletableFuture<List<Map<String, String>>> rows = new CompletableFuture<>();
        try {
            service.execute(
                    new AdminAuthorizer.Caller(AdminAuthorizer.Source.JMX, "", ""),
                    AdminRequest.parse(verb, decode(arguments)),
                    Completion.of(
                            rows::complete,
                            failure -> rows.completeExceptionally(new IllegalStateException(failure.toString()))));
            return rows.get(TIMEOUT_MINUTES, TimeUnit.MINUTES);
        } catch (InvalidArgumentException e) {
            throw new IllegalArgumentException(e.getMessage());
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        } catch (TimeoutException e) {
            throw new IllegalStateException(
                    verb + " has not finished within " + TIMEOUT_MINUTES + " minutes and may still complete", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted; " + verb + " may still complete", e);
        }
    }

    private static Map<String, String> decode(String arguments) throws InvalidArgumentException {
        Map<String, String> decoded = new LinkedHashMap<>();
        for (String pair : arguments.isEmpty() ? new String[0] : arguments.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (parts.length < 2
                    || decoded.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8)) != null) {
                throw new InvalidArgumentException(
                        "argument \"" + pair + "\" is repeated or not of the form name=value");
            }
        }
        return decoded;
    }
}

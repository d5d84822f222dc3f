package io.corduroy.http;

import io.corduroy.http.transport.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The console's files. They hold no data and include the sign-in form, so they are public. */
final class ConsoleAssets {
    private static final Pattern ASSET = Pattern.compile("/[a-z-]+\\.(html|css|js|svg)");

    private ConsoleAssets() {}

    static Optional<Response> find(String path) {
        Matcher file = ASSET.matcher(path.equals("/") ? "/index.html" : path);
        if (!file.matches()) {
            return Optional.empty();
        }
        String type = switch (file.group(1)) {
            case "js" -> "text/javascript";
            case "svg" -> "image/svg+xml";
            default -> "text/" + file.group(1);
        };
        try (InputStream in = ConsoleAssets.class.getResourceAsStream("console" + file.group())) {
            return in == null ? Optional.empty() : Optional.of(Response.of(200, type, in.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

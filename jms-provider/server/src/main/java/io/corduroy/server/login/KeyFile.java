package io.corduroy.server.login;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.OAuthSettings;
import io.corduroy.server.config.Setting;
import io.corduroy.server.text.TextLines;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Reads the provider's signing keys from {@code login.oauth.jwks-file}. Blocks. */
final class KeyFile implements Callable<JWKSet> {
    private final Path file;
    private final KeySetParser parser = new KeySetParser();

    /** @throws ConfigException if the file is unusable now, or a download is configured too */
    KeyFile(NodeConfig config) {
        file = config.get(OAuthSettings.JWKS_FILE).orElseThrow();
        for (Setting<? extends Optional<?>> other :
                List.of(OAuthSettings.JWKS_URL, OAuthSettings.JWKS_TOKEN_FILE, OAuthSettings.TRUSTED)) {
            if (config.get(other).isPresent()) {
                throw new ConfigException("login.oauth.jwks-file and " + other.key() + " exclude each other; keep one");
            }
        }
        try {
            call();
        } catch (IOException e) {
            throw new ConfigException("login.oauth.jwks-file: " + e.getMessage(), e);
        }
    }

    @Override
    public JWKSet call() throws IOException {
        try {
            return parser.parse(JSONObjectUtils.parse(TextLines.read(file)), file.toString());
        } catch (FileSystemException e) {
            throw new IOException("cannot read " + file + ": " + e.getClass().getSimpleName(), e);
        } catch (ParseException | RuntimeException e) {
            throw new IOException(file + " is not a JSON Web Key Set; save the document at the provider's jwks_uri", e);
        }
    }
}

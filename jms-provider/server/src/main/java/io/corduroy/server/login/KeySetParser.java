package io.corduroy.server.login;

import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import io.corduroy.server.text.Printable;
import java.io.IOException;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a JSON Web Key Set and skips the keys that it cannot use (RFC 7517, 5). For one thread at a time. */
final class KeySetParser {
    private static final Logger LOG = LoggerFactory.getLogger(KeySetParser.class);

    /** Of the previous set, so that a lasting problem is logged once. */
    private List<String> reported = List.of();

    /** Returns at least one public key. */
    JWKSet parse(Map<String, Object> document, String source) throws IOException {
        if (!(document.get("keys") instanceof List<?> entries)) {
            throw new IOException(source + " is not a JSON Web Key Set: it has no list \"keys\"");
        }
        List<JWK> keys = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            try {
                keys.add(publicKeyOf(entries.get(i)));
            } catch (ParseException | RuntimeException e) {
                problems.add(Printable.line("key " + (i + 1) + ": " + e.getMessage()));
            }
        }
        if (keys.isEmpty()) {
            throw new IOException(source + " lists no public key" + (problems.isEmpty() ? "" : "; " + problems.get(0)));
        }
        if (!problems.isEmpty() && !problems.equals(reported)) {
            LOG.warn(
                    "skipped unusable OAuth signing keys: source={} count={} first={}",
                    source,
                    problems.size(),
                    problems.get(0));
        }
        reported = problems;
        return new JWKSet(keys);
    }

    private static JWK publicKeyOf(@Nullable Object entry) throws ParseException {
        if (!(entry instanceof Map<?, ?> object)) {
            throw new ParseException("it is not a JSON object", 0);
        }
        Map<String, Object> members = new HashMap<>();
        object.forEach((name, value) -> members.put(String.valueOf(name), value));
        JWK key = JWK.parse(members).toPublicJWK();
        if (key == null) {
            throw new ParseException("it is a symmetric key", 0);
        }
        if (key instanceof ECKey elliptic && elliptic.getCurve().toECParameterSpec() == null) {
            throw new ParseException("its curve is not supported", 0);
        }
        return key;
    }
}

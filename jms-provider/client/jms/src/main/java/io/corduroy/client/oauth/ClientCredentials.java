package io.corduroy.client.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.corduroy.transport.loop.Log;
import io.corduroy.transport.web.WebClient;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Gets tokens by the client credentials grant (RFC 6749, 4.4).
 *
 * @param secret unused if there is a file
 * @param inBody whether the credentials go into the form, instead of HTTP Basic
 */
record ClientCredentials(
        WebClient web,
        URI url,
        String clientId,
        String secret,
        Optional<SecretFile> secretFile,
        boolean inBody,
        String scope,
        String audience)
        implements TokenSource {
    private static final Log LOG = Log.of(ClientCredentials.class);
    private static final AtomicBoolean WARNED = new AtomicBoolean();

    /** Nothing else of a response is shown, because it may quote the request. */
    private static final Set<String> REFUSALS = Set.of(
            "invalid_request",
            "invalid_client",
            "invalid_grant",
            "unauthorized_client",
            "unsupported_grant_type",
            "invalid_scope",
            "invalid_target",
            "invalid_resource",
            "access_denied");

    @Override
    public AccessToken fetch(long nowMs) throws TokenException {
        if (WebClient.isUnprotected(url) && !WARNED.getAndSet(true)) {
            LOG.warn("the client secret is sent to {} unencrypted; use https", url);
        }
        WebClient.Response response =
                request(secretFile.isPresent() ? secretFile.get().read() : secret);
        Map<String, String> members = JsonMembers.of(response.body());
        String token = members.get("access_token");
        if (response.status() == 200 && token != null) {
            return AccessToken.of(token, members.get("expires_in"), nowMs);
        }
        String error = members.getOrDefault("error", "");
        boolean isKnown = REFUSALS.contains(error);
        String problem = url + " responded with " + response + (isKnown ? ", " + error : " and no token");
        // A proxy in front of a provider that is down responds with all kinds of statuses, but with no OAuth error.
        if (response.status() == 401 || (isKnown && (response.status() == 400 || response.status() == 403))) {
            throw TokenException.refusal(
                    problem + "; check oauth.clientId, the secret, oauth.clientAuth and oauth.scope");
        }
        throw TokenException.outage(problem);
    }

    private WebClient.Response request(String currentSecret) throws TokenException {
        String form = "grant_type=client_credentials" + field("scope", scope) + field("audience", audience);
        try {
            if (inBody) {
                return web.post(
                        url, Map.of(), form + field("client_id", clientId) + field("client_secret", currentSecret));
            }
            String pair = URLEncoder.encode(clientId, UTF_8) + ":" + URLEncoder.encode(currentSecret, UTF_8); // 2.3.1
            return web.post(
                    url,
                    Map.of("Authorization", "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8))),
                    form);
        } catch (IOException e) {
            throw TokenException.outage(String.valueOf(e.getMessage()));
        }
    }

    private static String field(String name, String value) {
        return value.isEmpty() ? "" : "&" + name + "=" + URLEncoder.encode(value, UTF_8);
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return "ClientCredentials[" + clientId + " at " + url + "]";
    }
}

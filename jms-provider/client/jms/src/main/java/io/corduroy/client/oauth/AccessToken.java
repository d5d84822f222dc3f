package io.corduroy.client.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.corduroy.protocol.value.AccessTokens;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A token with its times on a monotonic clock. The client only plans with them; the server decides what is valid.
 *
 * @param lifetimeMs what was left when it was obtained
 */
public record AccessToken(String text, long obtainedMs, long lifetimeMs) {
    private static final long UNKNOWN_LIFETIME_MS = 60_000;

    /** Limits the requests to a source that keeps returning a token that is about to expire. */
    private static final long MIN_RENEWAL_MS = 500;

    /** @param expiresIn the provider's {@code expires_in}, which is independent of the local clock */
    static AccessToken of(String given, @Nullable String expiresIn, long nowMs) throws TokenException {
        String text = given.strip().replaceFirst("^(?i)Bearer +", "");
        if (!AccessTokens.isJwt(text)) {
            throw TokenException.refusal("the token is not a JWT; opaque tokens are not supported");
        }
        if (text.length() > AccessTokens.MAX_BYTES) {
            throw TokenException.refusal(
                    "the token has " + text.length() + " bytes, at most " + AccessTokens.MAX_BYTES + " are allowed");
        }
        return new AccessToken(
                text, nowMs, toMs(expiresIn).or(() -> claimedLifetimeMs(text)).orElse(UNKNOWN_LIFETIME_MS));
    }

    private static Optional<Long> claimedLifetimeMs(String jwt) {
        Map<String, String> claims;
        try {
            claims = JsonMembers.of(new String(Base64.getUrlDecoder().decode(jwt.split("\\.", 3)[1]), UTF_8));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // the server refuses it
        }
        long startMs =
                Math.max(System.currentTimeMillis(), toMs(claims.get("iat")).orElse(0L));
        return toMs(claims.get("exp")).map(endMs -> Math.max(0, endMs - startMs));
    }

    private static Optional<Long> toMs(@Nullable String seconds) {
        return Optional.ofNullable(seconds)
                .filter(text -> text.matches("\\d{1,12}(\\.\\d+)?"))
                .map(text -> (long) (Double.parseDouble(text) * 1_000));
    }

    /** Half of the lifetime is left to outlast an outage of the provider. */
    long renewAtMs() {
        return obtainedMs + Math.max(MIN_RENEWAL_MS, lifetimeMs / 2);
    }

    /** From then on the token could expire on its way to the server. */
    long usableUntilMs() {
        return obtainedMs + lifetimeMs * 9 / 10;
    }

    /** Without the token. */
    @Override
    public String toString() {
        return "AccessToken[lifetimeMs=" + lifetimeMs + "]";
    }
}

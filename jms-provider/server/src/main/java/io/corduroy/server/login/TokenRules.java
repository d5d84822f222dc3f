package io.corduroy.server.login;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.corduroy.protocol.value.AccessTokens;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.OAuthSettings;
import java.text.ParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides whether a JWT is a valid access token for this node (RFC 7519, 7.2; RFC 8725). Immutable. */
final class TokenRules {
    private static final Set<String> TYPES = Set.of("jwt", "at+jwt", "application/jwt", "application/at+jwt");
    private static final Pattern COMPACT = Pattern.compile("[\\w=-]++\\.[\\w=-]++\\.[\\w=-]++");
    private static final int MIN_RSA_BITS = 2_048;

    /** Keeps timers from overflowing, also those of Kafka clients. */
    private static final long MAX_LIFETIME_MS = TimeUnit.DAYS.toMillis(3_650);

    private final String issuer;
    private final List<String> audiences;
    private final RequiredClaims required;
    private final List<String> algorithms;
    private final long skewMs;
    private final ClaimMapping mapping;

    /** @throws ConfigException if the settings are incomplete or invalid */
    TokenRules(NodeConfig config) {
        issuer = config.get(OAuthSettings.ISSUER).strip();
        audiences = split(config.get(OAuthSettings.AUDIENCE));
        required = RequiredClaims.parse(split(config.get(OAuthSettings.REQUIRED_CLAIMS)));
        algorithms = split(config.get(OAuthSettings.ALGORITHMS));
        skewMs = config.get(OAuthSettings.CLOCK_SKEW);
        mapping = new ClaimMapping(
                split(config.get(OAuthSettings.USER_CLAIM)), split(config.get(OAuthSettings.GROUP_CLAIMS)));
        if (audiences.isEmpty() && required.allowed().isEmpty()) {
            throw new ConfigException("login.oauth.issuer needs login.oauth.audience or login.oauth.required-claims,"
                    + " so that tokens for other services are refused");
        }
        if (algorithms.isEmpty() || !algorithms.stream().allMatch(name -> name.matches("[RPE]S(256|384|512)"))) {
            throw new ConfigException("login.oauth.algorithms is " + algorithms + "; allowed: "
                    + OAuthSettings.ALGORITHMS.type().allowed());
        }
        if (mapping.userClaims().isEmpty()) {
            throw new ConfigException("login.oauth.user-claim is empty; name a claim, such as sub");
        }
    }

    private static List<String> split(String list) {
        return Stream.of(list.split(",", -1))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .toList();
    }

    /**
     * Checks a login whose password is a token. The signature comes late, so that a token that no key could make valid is
     * refused even while the provider is down.
     *
     * @return empty if none of the keys verifies the signature
     */
    Optional<Authentication> check(Authenticator.Login login, JWKSet keys, long nowMs) {
        try {
            String text = login.password().strip();
            require(text.length() <= AccessTokens.MAX_BYTES, "it has more than " + AccessTokens.MAX_BYTES + " bytes");
            require(COMPACT.matcher(text).matches(), "it is not a signed JWT");
            SignedJWT token = SignedJWT.parse(text);
            checkHeader(token.getHeader());
            Map<String, Object> payload = token.getPayload().toJSONObject();
            JWTClaimsSet claims = JWTClaimsSet.parse(payload);
            require(issuer.equals(claims.getIssuer()), "its issuer is not login.oauth.issuer");
            require(
                    audiences.isEmpty() || audiences.stream().anyMatch(claims.getAudience()::contains),
                    "its audience is not in login.oauth.audience");
            required.check(payload);
            long lifetimeMs = lifetimeMs(payload, nowMs);
            JWKMatcher candidates = candidatesFor(token.getHeader());
            if (keys.getKeys().stream().noneMatch(key -> candidates.matches(key) && isSignedBy(token, key))) {
                return Optional.empty();
            }
            Identity identity = mapping.identityOf(claims.getClaims());
            require(
                    login.user().isEmpty() || login.user().equals(identity.user()),
                    "it belongs to another user than the connection");
            return Optional.of(new Authentication(Authenticator.Verdict.ACCEPTED, identity, lifetimeMs, ""));
        } catch (InvalidTokenException e) {
            return Optional.of(Authentication.ofInvalidToken(String.valueOf(e.getMessage())));
        } catch (ParseException | RuntimeException e) {
            // The parser throws unchecked exceptions for some input too, and its messages may quote the token.
            return Optional.of(Authentication.ofInvalidToken("it is not a signed JWT"));
        }
    }

    /** The library would also demand the header's {@code x5t#S256} of the key, where it is optional (RFC 7517, 4.9). */
    private static JWKMatcher candidatesFor(JWSHeader header) {
        return JWKMatcher.forJWSHeader(new JWSHeader.Builder(header.getAlgorithm())
                .keyID(header.getKeyID())
                .build());
    }

    private void checkHeader(JWSHeader header) throws InvalidTokenException {
        require(algorithms.contains(header.getAlgorithm().getName()), "its algorithm is not in login.oauth.algorithms");
        JOSEObjectType type = header.getType();
        require(
                type == null || TYPES.contains(type.getType().toLowerCase(Locale.ROOT)),
                "its type is not JWT or at+jwt");
    }

    private long lifetimeMs(Map<String, Object> payload, long nowMs) throws InvalidTokenException {
        long expiryMs = timeMs(payload, "exp").orElseThrow(() -> new InvalidTokenException("it has no expiry"));
        require(expiryMs > nowMs - skewMs, "it " + AccessTokens.EXPIRED);
        require(
                timeMs(payload, "nbf").orElse(nowMs) <= nowMs + skewMs,
                "it is not valid yet; compare the clocks of the server and the provider");
        return Math.min(expiryMs - nowMs, MAX_LIFETIME_MS) + skewMs;
    }

    /** The cast saturates, whereas the library's conversion to a date overflows. */
    private static OptionalLong timeMs(Map<String, Object> payload, String claim) {
        return payload.get(claim) instanceof Number seconds
                ? OptionalLong.of((long) (seconds.doubleValue() * 1_000))
                : OptionalLong.empty();
    }

    private static boolean isSignedBy(SignedJWT token, JWK key) {
        try {
            return key instanceof RSAKey rsa
                    ? rsa.size() >= MIN_RSA_BITS && token.verify(new RSASSAVerifier(rsa))
                    : key instanceof ECKey ec && token.verify(new ECDSAVerifier(ec));
        } catch (JOSEException e) {
            return false; // the key does not fit the algorithm; another may
        }
    }

    private static void require(boolean condition, String problem) throws InvalidTokenException {
        if (!condition) {
            throw new InvalidTokenException(problem);
        }
    }
}

package io.corduroy.server.login;

import io.corduroy.protocol.value.AccessTokens;
import io.corduroy.server.config.LoginSettings.CertificateName;
import io.corduroy.server.text.Printable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Picks exactly one source per login, so that a rejection by one source is never overruled by another. */
record CombinedAuthenticator(
        CertificateName certificateName,
        @Nullable FileAuthenticator users,
        @Nullable JaasLogins jaas,
        @Nullable TokenLogins tokens,
        boolean anonymous)
        implements Authenticator {
    private static final Logger LOG = LoggerFactory.getLogger(CombinedAuthenticator.class);

    @Override
    public CompletionStage<Verdict> authenticate(Login login) {
        return identify(login).thenApply(Authentication::verdict);
    }

    @Override
    public CompletionStage<Authentication> identify(Login login) {
        if (tokens != null && hasToken(login)) {
            return unlessLocal(login, tokens::identify);
        }
        if (login.user().isEmpty()) {
            return CompletableFuture.completedFuture(withoutName(login));
        }
        if (jaas != null) {
            return unlessLocal(login, jaas::identify);
        }
        if (users != null) {
            return users.identify(login);
        }
        LOG.warn(
                "authentication failed for {}: only {} are accepted; connect without a user name",
                login,
                tokens == null ? "certificates" : "access tokens");
        return CompletableFuture.completedFuture(Authentication.REJECTED);
    }

    /** A password without a name can only be meant as a token, so a malformed one does not log in anonymously. */
    private static boolean hasToken(Login login) {
        return login.user().isEmpty() ? !login.password().isEmpty() : AccessTokens.isJwt(login.password());
    }

    private CompletionStage<Authentication> unlessLocal(
            Login login, Function<Login, CompletionStage<Authentication>> source) {
        return users == null ? source.apply(login) : users.identifyOrElse(login, source);
    }

    @Override
    public Optional<UserDirectory> directory() {
        return users == null ? Optional.empty() : users.directory();
    }

    @Override
    public boolean isWaiting(Login login) {
        return users != null && users.isWaiting(login);
    }

    @Override
    public long hashCount() {
        return users == null ? 0 : users.hashCount();
    }

    @Override
    public boolean acceptsTokens() {
        return tokens != null;
    }

    @Override
    public Optional<ScramLogins> scram() {
        return users == null ? Optional.empty() : users.scram();
    }

    private Authentication withoutName(Login login) {
        if (AccessTokens.isJwt(login.password())) {
            return Authentication.ofInvalidToken("the server has no login.oauth.issuer");
        }
        if (certificateName == CertificateName.NONE || login.certificate().isEmpty()) {
            return anonymous ? Authentication.accepted(Identity.ANONYMOUS) : Authentication.REJECTED;
        }
        X500Principal subject = login.certificate().get().getSubjectX500Principal();
        Optional<String> user = userName(subject, certificateName);
        if (user.isEmpty()) {
            LOG.warn(
                    "authentication failed for {}: the certificate has no single printable {}: subject={}",
                    login,
                    certificateName,
                    Printable.line(subject.getName()));
        }
        // Such a user shares the name with one that has a password, and so is disabled with it.
        return user.filter(name -> directory()
                        .flatMap(known -> known.accountOf(name))
                        .filter(Account::disabled)
                        .isEmpty())
                .map(Identity::of)
                .map(Authentication::accepted)
                .orElse(Authentication.REJECTED);
    }

    static Optional<String> userName(X500Principal subject, CertificateName part) {
        List<?> names = part == CertificateName.DN ? List.of(subject.getName()) : commonNames(subject);
        return names.size() == 1
                        && names.get(0) instanceof String name
                        && !name.isEmpty()
                        && name.chars().noneMatch(Character::isISOControl)
                ? Optional.of(name)
                : Optional.empty();
    }

    private static List<Object> commonNames(X500Principal subject) {
        try {
            List<Object> names = new ArrayList<>();
            for (Rdn rdn : new LdapName(subject.getName()).getRdns()) {
                Attribute common = rdn.toAttributes().get("CN");
                if (common != null) {
                    names.addAll(Collections.list(common.getAll()));
                }
            }
            return names;
        } catch (NamingException e) {
            return List.of(); // the caller rejects and logs the subject
        }
    }
}

package io.corduroy.server.login;

import io.corduroy.server.config.ConfigException;
import java.io.IOException;
import java.security.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.naming.NamingException;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.FailedLoginException;
import javax.security.auth.login.LoginException;
import javax.security.auth.spi.LoginModule;
import org.jspecify.annotations.Nullable;

/**
 * A JAAS login module that finds a user in an LDAP directory, binds as that user and reads the user's groups, which the JDK's
 * own module cannot. The security page of the manual lists its options.
 */
public final class LdapLoginModule implements LoginModule {

    /** The user name as the directory spells it. */
    record UserPrincipal(String name) implements Principal {
        @Override
        public String getName() {
            return name;
        }
    }

    record GroupPrincipal(String name) implements Principal {
        @Override
        public String getName() {
            return name;
        }
    }

    /** The directory gave no verdict on the password. */
    static final class UnavailableException extends LoginException {
        UnavailableException(Exception cause) {
            super("cannot query the LDAP directory");
            initCause(cause);
        }
    }

    private final List<Principal> principals = new ArrayList<>();
    private Subject subject = new Subject();
    private Map<String, ?> options = Map.of();
    private @Nullable CallbackHandler credentials;

    /** Called by JAAS. */
    public LdapLoginModule() {}

    @Override
    public void initialize(
            Subject subject, CallbackHandler credentials, Map<String, ?> shared, Map<String, ?> options) {
        this.subject = subject;
        this.credentials = credentials;
        this.options = options;
    }

    @Override
    public boolean login() throws LoginException {
        NameCallback name = new NameCallback("user name");
        PasswordCallback password = new PasswordCallback("password", false);
        principals.clear();
        try {
            Objects.requireNonNull(credentials).handle(new Callback[] {name, password});
            Identity identity = new LdapDirectory(options)
                    .authenticate(name.getName(), new String(password.getPassword()))
                    .orElseThrow(() -> new FailedLoginException("wrong user name or password"));
            principals.add(new UserPrincipal(identity.user()));
            identity.groups().forEach(group -> principals.add(new GroupPrincipal(group)));
            return true;
        } catch (IOException | UnsupportedCallbackException | NamingException | ConfigException e) {
            throw new UnavailableException(e);
        }
    }

    @Override
    public boolean commit() {
        subject.getPrincipals().addAll(principals);
        return !principals.isEmpty();
    }

    @Override
    public boolean abort() {
        return !principals.isEmpty() && logout();
    }

    @Override
    public boolean logout() {
        principals.forEach(subject.getPrincipals()::remove);
        principals.clear();
        return true;
    }
}

package io.corduroy.ra;

import io.corduroy.client.CorduroyXAConnectionFactory;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * A broker URL and credentials. A null field is unset and falls back to the next level of configuration.
 *
 * @param url a {@code corduroy:} URL, with options
 * @param clientId the JMS client identifier
 */
public record BrokerAccess(
        @Nullable String url,
        @Nullable String user,
        @Nullable String password,
        @Nullable String clientId) implements Serializable {
    private static final long serialVersionUID = 1L;

    /** System property with the default broker URL. */
    public static final String URL_PROPERTY = "corduroy.url";

    /** System property with the default user name. */
    public static final String USER_PROPERTY = "corduroy.user";

    public static final String PASSWORD_PROPERTY = "corduroy.password";

    /** All fields unset. */
    public static final BrokerAccess UNSAID = new BrokerAccess(null, null, null, null);

    /** Fills the unset fields from another instance. A user set here never takes the other's password. */
    public BrokerAccess or(BrokerAccess other) {
        return new BrokerAccess(
                url == null ? other.url : url,
                user == null ? other.user : user,
                user == null && password == null ? other.password : password,
                clientId == null ? other.clientId : clientId);
    }

    /**
     * Creates a connection factory with these settings.
     *
     * @throws IllegalArgumentException if the URL is invalid or has an unknown option
     */
    public CorduroyXAConnectionFactory factory() {
        BrokerAccess all = or(new BrokerAccess(
                System.getProperty(URL_PROPERTY, CorduroyXAConnectionFactory.DEFAULT_URL),
                System.getProperty(USER_PROPERTY),
                System.getProperty(PASSWORD_PROPERTY),
                null));
        CorduroyXAConnectionFactory factory = new CorduroyXAConnectionFactory(String.valueOf(all.url));
        if (all.user != null) {
            factory.setUser(all.user);
        }
        if (all.password != null) {
            factory.setPassword(all.password);
        }
        if (all.clientId != null) {
            factory.setClientID(all.clientId);
        }
        return factory;
    }

    /** A factory for recovery, which must not compete with the application for its client identifier. */
    public CorduroyXAConnectionFactory factoryWithoutClientId() {
        return new BrokerAccess(url, user, password, null).factory();
    }

    /** The URL without its options, which may contain passwords. */
    public String broker() {
        return factory().getUrl().replaceFirst("[?].*", "");
    }

    /** Without the password. */
    @Override
    public String toString() {
        return factory() + (user == null ? "" : " as " + user);
    }
}

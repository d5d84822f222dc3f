package io.corduroy.ra;

import jakarta.resource.spi.ConfigProperty;
import java.io.Serializable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Connection properties of the resource adapter, its connection factories and activation specs. Public, since servers set properties by reflection. */
public abstract class BrokerProperties implements Serializable {
    private static final long serialVersionUID = 1L;

    /** Open Liberty normalizes the properties of a JMSConnectionFactoryDefinition as paths, which turns "://" into ":/". */
    private static final Pattern COLLAPSED_SLASHES = Pattern.compile(
            "((?:^|^failover:|[(,])(?:corduroy|tcp|ssl|nio|vm)(?:\\+ssl)?:/|oauth\\.tokenUrl=https?:/)(?!/)");

    private @Nullable String url;
    private @Nullable String user;
    private @Nullable String password;

    /** The properties set on this bean. */
    protected final BrokerAccess said(@Nullable String clientId) {
        return new BrokerAccess(url, user, password, clientId);
    }

    /** The broker URL. Null selects the resource adapter's, then the system property {@code corduroy.url}, then the default. */
    public final @Nullable String getUrl() {
        return url;
    }

    /** Sets the broker URL. */
    @ConfigProperty
    public final void setUrl(@Nullable String newUrl) {
        url = newUrl == null ? null : COLLAPSED_SLASHES.matcher(newUrl).replaceAll("$1/");
    }

    /** The user name to use if neither the application nor the server supplies one; null if not set. */
    public final @Nullable String getUser() {
        return user;
    }

    /** Sets the user name. */
    @ConfigProperty
    public final void setUser(@Nullable String newUser) {
        user = newUser;
    }

    /** The user's password. */
    public final @Nullable String getPassword() {
        return password;
    }

    /** Sets the user's password. */
    @ConfigProperty(confidential = true)
    public final void setPassword(@Nullable String newPassword) {
        password = newPassword;
    }
}

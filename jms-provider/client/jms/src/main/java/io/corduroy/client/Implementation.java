package io.corduroy.client;

import io.corduroy.client.spi.ConnectionProvider;

/**
 * Binds the API to its implementation, which depends on this package. The class is loaded by name and not as a service,
 * because repackaged applications often lose {@code META-INF/services}.
 */
final class Implementation {
    static final ConnectionProvider PROVIDER = load();

    private Implementation() {}

    private static ConnectionProvider load() {
        try {
            return Class.forName("io.corduroy.client.provider.DefaultConnectionProvider")
                    .asSubclass(ConnectionProvider.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the Corduroy client is incomplete; exclude it from JAR minimization: " + e, e);
        }
    }
}

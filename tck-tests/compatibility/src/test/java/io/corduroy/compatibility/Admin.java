package io.corduroy.compatibility;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Sends administrative requests with this build's client, which saves the start of a command's JVM. */
final class Admin implements AutoCloseable {
    private final Connection connection;

    Admin(String url) throws JMSException {
        connection = new CorduroyConnectionFactory(url).createConnection();
    }

    List<Map<String, String>> ask(AdminVerb verb, Map<String, String> arguments) throws JMSException {
        return ((AdminConnection) connection).administer(verb, arguments);
    }

    /** The first row of {@code queue stat} or {@code topic stat}. */
    Map<String, String> stat(AdminVerb verb, String name) throws JMSException {
        return ask(verb, Map.of("name", name)).get(0);
    }

    /** A number in that row. */
    long metric(AdminVerb verb, String name, String column) throws JMSException {
        return Long.parseLong(Objects.requireNonNull(stat(verb, name).get(column), column));
    }

    @Override
    public void close() throws JMSException {
        connection.close();
    }
}

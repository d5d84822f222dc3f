package io.corduroy.compatibility;

import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Sends administrative requests with a build's client, which saves the start of a command's JVM. */
final class Admin implements AutoCloseable {
    private final Connection connection;
    private final Class<?> verbs;
    private final Method administer;

    Admin(Build client, String url) throws IOException, ReflectiveOperationException, JMSException {
        verbs = client.load(AdminVerb.class.getName());
        administer = client.load("io.corduroy.client.AdminConnection").getMethod("administer", verbs, Map.class);
        connection = client.client(url).createConnection();
    }

    @SuppressWarnings("unchecked") // the return type of AdminConnection.administer
    List<Map<String, String>> ask(AdminVerb verb, Map<String, String> arguments) throws JMSException {
        try {
            return (List<Map<String, String>>)
                    administer.invoke(connection, verbs.getField(verb.name()).get(null), arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof JMSException refusal) {
                throw refusal;
            }
            throw new IllegalStateException(e);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this client has no " + verb, e);
        }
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

package io.corduroy.server.admin;

import java.util.List;
import java.util.Map;

/** Administration over JMX, as {@code io.corduroy:type=Administration}. */
public interface AdministrationMXBean {
    /**
     * Runs a command and returns its rows.
     *
     * @param verb such as {@code message.move}
     * @param arguments URL-encoded, such as {@code from=DLQ&to=orders}
     * @throws IllegalArgumentException if the command is not valid
     * @throws IllegalStateException if it failed or its outcome is unknown
     */
    List<Map<String, String>> execute(String verb, String arguments);
}

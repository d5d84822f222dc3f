package io.corduroy.membership;

import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;

/**
 * How a node discovers the others: from the configured nodes, a DNS name or a database.
 *
 * @param way the discovery method
 * @param place the DNS name or JDBC URL; empty for the configured nodes
 */
public record Discovery(Way way, String place) {
    /** Discovery among the configured nodes. */
    public static final Discovery NODES = new Discovery(Way.NODES, "");

    private static final String DNS = "dns:";
    private static final String JDBC = "jdbc:";

    /** The discovery methods. */
    public enum Way {
        /** Asks each of {@link WatchConfig#others()}. */
        NODES,
        /** Contacts all addresses of a DNS name, at this node's port. */
        DNS,
        /** Reads a table in which every node registers itself. */
        JDBC
    }

    /**
     * Parses {@code nodes}, {@code dns:NAME} or {@code jdbc:…}.
     *
     * @return empty for any other text
     */
    public static Optional<Discovery> parse(String text) {
        if (text.equals("nodes")) {
            return Optional.of(NODES);
        }
        if (text.startsWith(DNS) && text.length() > DNS.length()) {
            return Optional.of(new Discovery(Way.DNS, text.substring(DNS.length())));
        }
        return text.startsWith(JDBC) ? Optional.of(new Discovery(Way.JDBC, text)) : Optional.empty();
    }

    @Override
    public String toString() {
        return way == Way.NODES ? "nodes" : way == Way.DNS ? DNS + place : place;
    }

    /** The XML element of the JGroups discovery protocol. */
    String protocol() throws IOException {
        return switch (way) {
            // Each response lists all members, because a joining node may not know the coordinator's address.
            case NODES -> "<" + ResolvingPing.class.getName() + " port_range=\"0\" return_entire_cache=\"true\"/>";
            case DNS -> "<dns.DNS_PING dns_query=\"" + escaped(place) + "\"/>";
            case JDBC ->
                "<JDBC_PING2 connection_url=\"" + escaped(place) + "\" connection_driver=\"" + driver()
                        + "\" remove_all_data_on_view_change=\"true\"/>";
        };
    }

    private String driver() throws IOException {
        try {
            return DriverManager.getDriver(place).getClass().getName();
        } catch (SQLException e) {
            String database = place.split(":", -1)[1]; // omit the rest of the URL: it may hold a password
            throw new IOException(
                    "no JDBC driver on the class path accepts jdbc:" + database
                            + ": add the driver, as in java -cp corduroy.jar:DRIVER.jar io.corduroy.cli.Main server start",
                    e);
        }
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("\"", "&quot;").replace("<", "&lt;");
    }
}

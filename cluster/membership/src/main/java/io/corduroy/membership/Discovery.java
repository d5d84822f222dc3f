package io.corduroy.membership;

import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Where a node looks for others that it has not heard of: those that it was told, a name in DNS, or a database.
 *
 * @param way in which way
 * @param place the name or the database's URL; empty for the nodes that it was told
 */
public record Discovery(Way way, String place) {
    /** Among the nodes that it was told. */
    public static final Discovery NODES = new Discovery(Way.NODES, "");

    private static final String DNS = "dns:";
    private static final String JDBC = "jdbc:";

    /** The ways to find nodes. */
    public enum Way {
        /** Asks each of {@link WatchConfig#others()}. */
        NODES,
        /** Asks all addresses of a name, at its own port. */
        DNS,
        /** Reads a table in which every node writes itself down. */
        JDBC
    }

    /**
     * Reads {@code nodes}, {@code dns:NAME} or {@code jdbc:…}.
     *
     * @return empty if it is none of them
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

    /** The protocol of a JGroups stack that does it. */
    String protocol() throws IOException {
        return switch (way) {
            // Who is asked names everybody: a node that joins may know one address, and not that of the coordinator.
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
            String database = place.split(":", -1)[1]; // no more of the URL: it may hold a password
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

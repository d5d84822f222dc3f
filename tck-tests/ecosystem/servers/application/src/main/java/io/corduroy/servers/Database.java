package io.corduroy.servers;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.XAConnection;
import org.apache.derby.drda.NetworkServerControl;
import org.apache.derby.jdbc.EmbeddedXADataSource;

/** Derby in this VM, which outlives every kill; the application's server reaches it by TCP. There is one. */
final class Database {

    private static final String NAME = "orders";
    private static final String USER = "app";
    private static final String IS_DOWN = "08006";

    private Database() {}

    /** Starts it empty, until this VM ends. */
    static void start() throws Exception {
        Path home = Files.createTempDirectory(Path.of(System.getProperty("work.dir")), "derby-");
        System.setProperty("derby.system.home", home.toString());
        int port = Integer.getInteger("database.port");
        new NetworkServerControl(InetAddress.getLoopbackAddress(), port).start(null);
        connect(";create=true").close();
        change("create table done (what varchar(200))");
    }

    /** Makes all writes fail. */
    static void refuse() throws SQLException {
        change("rename table done to hidden");
    }

    /** Ends {@link #refuse}. */
    static void accept() throws SQLException {
        change("rename table hidden to done");
    }

    private static void change(String definition) throws SQLException {
        try (Connection connection = connect("");
                Statement statement = connection.createStatement()) {
            statement.execute(definition);
        }
    }

    /**
     * As after a crash: what is not prepared is rolled back. Derby forgets to do that for a client that was killed in the middle, and keeps
     * its locks for ever.
     */
    static void restart() throws SQLException {
        try {
            connect(";shutdown=true").close();
        } catch (SQLException e) {
            if (!e.getSQLState().equals(IS_DOWN)) {
                throw e;
            }
        }
        connect("").close();
    }

    private static Connection connect(String attributes) throws SQLException {
        return DriverManager.getConnection("jdbc:derby:" + NAME + attributes, USER, USER);
    }

    /** What the application has written, in any order. */
    static List<String> done() throws SQLException {
        List<String> texts = new ArrayList<>();
        try (Connection connection = connect("");
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select what from done")) {
            while (rows.next()) {
                texts.add(rows.getString(1));
            }
        }
        return texts;
    }

    /** For the transaction manager's part of the work. */
    static XAConnection connectXa() throws SQLException {
        EmbeddedXADataSource source = new EmbeddedXADataSource();
        source.setDatabaseName(NAME);
        return source.getXAConnection(USER, USER);
    }
}

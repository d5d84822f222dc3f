package io.corduroy.servers.app;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** The table of what is done. */
final class Done {

    private Done() {}

    static void write(DataSource database, String what) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement statement = connection.prepareStatement("insert into done values (?)")) {
            statement.setString(1, what);
            statement.executeUpdate();
        }
    }
}

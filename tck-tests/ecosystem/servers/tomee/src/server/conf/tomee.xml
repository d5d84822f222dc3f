<?xml version="1.0" encoding="UTF-8"?>
<tomee>
    <Resource id="jms/configured" type="Queue">destination = plain.configured</Resource>

    <Resource id="orders-xa" type="XADataSource" class-name="org.apache.derby.jdbc.ClientXADataSource">
        ServerName = 127.0.0.1
        PortNumber = ${database.port}
        DatabaseName = orders
        User = app
        Password = app
    </Resource>
    <!-- The transaction log has its JdbcUrl, and Recovery looks there for the id above. -->
    <Resource id="jdbc/orders" type="DataSource">
        DataSourceCreator = dbcp
        XaDataSource = orders-xa
        JdbcUrl = orders-xa
        UserName = app
        Password = app
    </Resource>
</tomee>

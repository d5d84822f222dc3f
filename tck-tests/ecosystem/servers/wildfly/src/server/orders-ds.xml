<?xml version="1.0" encoding="UTF-8"?>
<!-- A database beside the broker. Without a recovery credential WildFly decides nothing that a crash has left prepared in it. -->
<datasources xmlns="http://www.jboss.org/ironjacamar/schema">
    <xa-datasource jndi-name="java:/jdbc/orders" pool-name="orders">
        <xa-datasource-property name="ServerName">127.0.0.1</xa-datasource-property>
        <xa-datasource-property name="PortNumber">${database.port}</xa-datasource-property>
        <xa-datasource-property name="DatabaseName">orders</xa-datasource-property>
        <xa-datasource-class>org.apache.derby.jdbc.ClientXADataSource</xa-datasource-class>
        <driver>derbyclient.jar</driver>
        <security>
            <user-name>app</user-name>
            <password>app</password>
        </security>
        <recovery>
            <recover-credential>
                <user-name>app</user-name>
                <password>app</password>
            </recover-credential>
        </recovery>
    </xa-datasource>
</datasources>

<?xml version="1.0" encoding="UTF-8"?>
<datasources xmlns="http://www.jboss.org/ironjacamar/schema">
    <xa-datasource jndi-name="java:/jdbc/bookings" pool-name="bookings">
        <xa-datasource-property name="URL">jdbc:postgresql://127.0.0.1:${bookings.port}/postgres</xa-datasource-property>
        <xa-datasource-class>org.postgresql.xa.PGXADataSource</xa-datasource-class>
        <driver>postgresql.jar</driver>
        <security>
            <user-name>test</user-name>
            <password>test</password>
        </security>
        <recovery>
            <recover-credential>
                <user-name>test</user-name>
                <password>test</password>
            </recover-credential>
        </recovery>
    </xa-datasource>
</datasources>

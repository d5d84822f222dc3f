<?xml version="1.0" encoding="UTF-8"?>
<arquillian xmlns="http://jboss.org/schema/arquillian">
    <container qualifier="glassfish" default="true">
        <configuration>
            <property name="glassFishHome">${server.home}</property>
            <property name="adminPort">${admin.port}</property>
            <property name="httpPort">${http.port}</property>
        </configuration>
    </container>
</arquillian>

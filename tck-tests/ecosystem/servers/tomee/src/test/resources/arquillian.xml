<?xml version="1.0" encoding="UTF-8"?>
<arquillian xmlns="http://jboss.org/schema/arquillian">
    <container qualifier="tomee" default="true">
        <configuration>
            <property name="dir">${server.home}</property>
            <property name="host">127.0.0.1</property>
            <property name="httpPort">${http.port}</property>
            <property name="stopPort">${stop.port}</property>
        </configuration>
    </container>
</arquillian>

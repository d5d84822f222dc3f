<?xml version="1.0" encoding="UTF-8"?>
<arquillian xmlns="http://jboss.org/schema/arquillian">
    <container qualifier="wildfly" default="true">
        <configuration>
            <property name="jbossHome">${server.home}</property>
            <property name="serverConfig">standalone-full.xml</property>
            <property name="javaVmArguments">-Xmx512m ${server.options}</property>
            <property name="managementPort">${management.port}</property>
            <property name="startupTimeoutInSeconds">300</property>
        </configuration>
    </container>
</arquillian>

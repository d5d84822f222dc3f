<?xml version="1.0" encoding="UTF-8"?>
<arquillian xmlns="http://jboss.org/schema/arquillian">
    <container qualifier="liberty" default="true">
        <configuration>
            <property name="wlpHome">${server.home}</property>
            <property name="httpPort">${http.port}</property>
            <property name="serverStartTimeout">300</property>
            <property name="appDeployTimeout">300</property>
        </configuration>
    </container>
</arquillian>

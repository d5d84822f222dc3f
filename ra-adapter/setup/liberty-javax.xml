<?xml version="1.0" encoding="UTF-8"?>
<!--
    Makes Corduroy the default messaging provider of an Open Liberty server with Java EE 8 features. Copy this file
    and corduroy-ra-javax.rar into the server's folder, and add to server.xml:

        <include location="liberty-javax.xml"/>
        <variable name="corduroy.url" value="corduroy://localhost:9750"/>
-->
<server>
    <featureManager>
        <feature>jca-1.7</feature>
        <feature>jndi-1.0</feature>
        <feature>mdb-3.2</feature>
        <feature>jms-2.0</feature>
    </featureManager>

    <variable name="corduroy.url" defaultValue="corduroy://localhost:9750"/>

    <!-- Without an MDB, recovery would otherwise wait for the first request after a crash. -->
    <transaction recoverOnStartup="true"/>

    <resourceAdapter id="corduroy" location="${server.config.dir}/corduroy-ra-javax.rar">
        <properties.corduroy Url="${corduroy.url}"/>
    </resourceAdapter>

    <!-- Liberty binds the factory with this id as java:comp/DefaultJMSConnectionFactory. -->
    <jmsConnectionFactory id="DefaultJMSConnectionFactory" jndiName="jms/corduroy">
        <properties.corduroy/>
    </jmsConnectionFactory>
</server>

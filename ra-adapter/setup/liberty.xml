<?xml version="1.0" encoding="UTF-8"?>
<!--
    Makes Corduroy the default messaging provider of an Open Liberty server. Copy this file and corduroy-ra.rar into
    the server's folder, and add to server.xml:

        <include location="liberty.xml"/>
        <variable name="corduroy.url" value="corduroy://localhost:9750"/>
-->
<server>
    <featureManager>
        <feature>connectors-2.1</feature>
        <feature>jndi-1.0</feature>
        <feature>mdb-4.0</feature>
        <feature>messaging-3.1</feature>
    </featureManager>

    <variable name="corduroy.url" defaultValue="corduroy://localhost:9750"/>

    <!-- Without an MDB, recovery would otherwise wait for the first request after a crash. -->
    <transaction recoverOnStartup="true"/>

    <resourceAdapter id="corduroy" location="${server.config.dir}/corduroy-ra.rar">
        <properties.corduroy Url="${corduroy.url}"/>
    </resourceAdapter>

    <!-- Liberty binds the factory with this id as java:comp/DefaultJMSConnectionFactory. -->
    <jmsConnectionFactory id="DefaultJMSConnectionFactory" jndiName="jms/corduroy">
        <properties.corduroy/>
    </jmsConnectionFactory>
</server>

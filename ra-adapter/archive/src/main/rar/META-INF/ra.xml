<?xml version="1.0" encoding="UTF-8"?>
<connector xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
           xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/connector_2_1.xsd"
           version="2.1" metadata-complete="true">
    <description>Corduroy connection factories and message delivery to message-driven beans</description>
    <display-name>Corduroy</display-name>
    <vendor-name>Corduroy</vendor-name>
    <eis-type>Jakarta Messaging 3.1 provider</eis-type>
    <resourceadapter-version>${project.version}</resourceadapter-version>
    <resourceadapter>
        <resourceadapter-class>io.corduroy.ra.CorduroyResourceAdapter</resourceadapter-class>
        <config-property>
            <description>Broker URL, such as corduroy://host:9750,host2:9750?prefetch=10; the default for connection factories and message-driven beans</description>
            <config-property-name>Url</config-property-name>
            <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
            <description>User name; the default for connection factories and message-driven beans</description>
            <config-property-name>User</config-property-name>
            <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <config-property>
            <description>Password; the default for connection factories and message-driven beans</description>
            <config-property-name>Password</config-property-name>
            <config-property-type>java.lang.String</config-property-type>
        </config-property>
        <outbound-resourceadapter>
            <connection-definition>
                <managedconnectionfactory-class>io.corduroy.ra.outbound.CorduroyManagedConnectionFactory</managedconnectionfactory-class>
                <config-property>
                    <description>Broker URL, such as corduroy://host:9750,host2:9750?prefetch=10</description>
                    <config-property-name>Url</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <config-property>
                    <description>User name</description>
                    <config-property-name>User</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <config-property>
                    <description>Password</description>
                    <config-property-name>Password</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <config-property>
                    <description>JMS client identifier; requires a pool size of 1</description>
                    <config-property-name>ClientId</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <config-property>
                    <description>Alias of User</description>
                    <config-property-name>UserName</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <config-property>
                    <description>NoTransaction keeps sessions out of XA transactions; by default the pool decides</description>
                    <config-property-name>TransactionSupportLevel</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <config-property>
                    <description>true lets sessions outside JTA be transacted or acknowledged by the client</description>
                    <config-property-name>AllowLocalTransactions</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <connectionfactory-interface>jakarta.jms.ConnectionFactory</connectionfactory-interface>
                <connectionfactory-impl-class>io.corduroy.ra.outbound.PooledConnectionFactory</connectionfactory-impl-class>
                <connection-interface>jakarta.jms.Connection</connection-interface>
                <connection-impl-class>io.corduroy.ra.outbound.PooledConnection</connection-impl-class>
            </connection-definition>
            <connection-definition>
                <managedconnectionfactory-class>io.corduroy.ra.outbound.QueueManagedConnectionFactory</managedconnectionfactory-class>
                <config-property>
                    <description>Broker URL, such as corduroy://host:9750,host2:9750?prefetch=10</description>
                    <config-property-name>Url</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <config-property>
                    <description>User name</description>
                    <config-property-name>User</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <config-property>
                    <description>Password</description>
                    <config-property-name>Password</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <config-property>
                    <description>JMS client identifier; requires a pool size of 1</description>
                    <config-property-name>ClientId</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <config-property>
                    <description>Alias of User</description>
                    <config-property-name>UserName</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <config-property>
                    <description>NoTransaction keeps sessions out of XA transactions; by default the pool decides</description>
                    <config-property-name>TransactionSupportLevel</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <config-property>
                    <description>true lets sessions outside JTA be transacted or acknowledged by the client</description>
                    <config-property-name>AllowLocalTransactions</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <connectionfactory-interface>jakarta.jms.QueueConnectionFactory</connectionfactory-interface>
                <connectionfactory-impl-class>io.corduroy.ra.outbound.PooledConnectionFactory</connectionfactory-impl-class>
                <connection-interface>jakarta.jms.QueueConnection</connection-interface>
                <connection-impl-class>io.corduroy.ra.outbound.PooledConnection</connection-impl-class>
            </connection-definition>
            <connection-definition>
                <managedconnectionfactory-class>io.corduroy.ra.outbound.TopicManagedConnectionFactory</managedconnectionfactory-class>
                <config-property>
                    <description>Broker URL, such as corduroy://host:9750,host2:9750?prefetch=10</description>
                    <config-property-name>Url</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <config-property>
                    <description>User name</description>
                    <config-property-name>User</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <config-property>
                    <description>Password</description>
                    <config-property-name>Password</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <config-property>
                    <description>JMS client identifier; requires a pool size of 1</description>
                    <config-property-name>ClientId</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <config-property>
                    <description>Alias of User</description>
                    <config-property-name>UserName</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <config-property>
                    <description>NoTransaction keeps sessions out of XA transactions; by default the pool decides</description>
                    <config-property-name>TransactionSupportLevel</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <config-property>
                    <description>true lets sessions outside JTA be transacted or acknowledged by the client</description>
                    <config-property-name>AllowLocalTransactions</config-property-name>
                    <config-property-type>java.lang.String</config-property-type>
                </config-property>
                <connectionfactory-interface>jakarta.jms.TopicConnectionFactory</connectionfactory-interface>
                <connectionfactory-impl-class>io.corduroy.ra.outbound.PooledConnectionFactory</connectionfactory-impl-class>
                <connection-interface>jakarta.jms.TopicConnection</connection-interface>
                <connection-impl-class>io.corduroy.ra.outbound.PooledConnection</connection-impl-class>
            </connection-definition>
            <transaction-support>XATransaction</transaction-support>
            <authentication-mechanism>
                <authentication-mechanism-type>BasicPassword</authentication-mechanism-type>
                <credential-interface>jakarta.resource.spi.security.PasswordCredential</credential-interface>
            </authentication-mechanism>
            <reauthentication-support>false</reauthentication-support>
        </outbound-resourceadapter>
        <inbound-resourceadapter>
            <messageadapter>
                <messagelistener>
                    <messagelistener-type>jakarta.jms.MessageListener</messagelistener-type>
                    <activationspec>
                        <activationspec-class>io.corduroy.ra.inbound.CorduroyActivationSpec</activationspec-class>
                    </activationspec>
                </messagelistener>
            </messageadapter>
        </inbound-resourceadapter>
        <adminobject>
            <adminobject-interface>jakarta.jms.Queue</adminobject-interface>
            <adminobject-class>io.corduroy.ra.AdministeredQueue</adminobject-class>
            <config-property>
                <description>Alias of Name</description>
                <config-property-name>QueueName</config-property-name>
                <config-property-type>java.lang.String</config-property-type>
            </config-property>
            <config-property>
                <description>The name of the queue on the broker</description>
                <config-property-name>Name</config-property-name>
                <config-property-type>java.lang.String</config-property-type>
            </config-property>
            <config-property>
                <description>Alias of Name for application-defined destinations</description>
                <config-property-name>DestinationName</config-property-name>
                <config-property-type>java.lang.String</config-property-type>
            </config-property>
        </adminobject>
        <adminobject>
            <adminobject-interface>jakarta.jms.Topic</adminobject-interface>
            <adminobject-class>io.corduroy.ra.AdministeredTopic</adminobject-class>
            <config-property>
                <description>Alias of Name</description>
                <config-property-name>TopicName</config-property-name>
                <config-property-type>java.lang.String</config-property-type>
            </config-property>
            <config-property>
                <description>On Open Liberty, the name of a topic that has no Name</description>
                <config-property-name>TopicSpace</config-property-name>
                <config-property-type>java.lang.String</config-property-type>
            </config-property>
            <config-property>
                <description>The name of the topic on the broker</description>
                <config-property-name>Name</config-property-name>
                <config-property-type>java.lang.String</config-property-type>
            </config-property>
            <config-property>
                <description>Alias of Name for application-defined destinations</description>
                <config-property-name>DestinationName</config-property-name>
                <config-property-type>java.lang.String</config-property-type>
            </config-property>
        </adminobject>
    </resourceadapter>
</connector>

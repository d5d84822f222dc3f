<server>
    <featureManager>
        <feature>${ejb.feature}</feature>
        <feature>${cdi.feature}</feature>
        <feature>jdbc-4.2</feature>
        <feature>${servlet.feature}</feature>
        <!-- Only for Arquillian. -->
        <feature>localConnector-1.0</feature>
    </featureManager>
    <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="${http.port}" httpsPort="-1"/>
    <!-- PowerCutTest holds six threads. On two busy cores, Liberty stays at four. -->
    <executor coreThreads="12"/>

    <include location="liberty${archive.suffix}.xml"/>
    <variable name="corduroy.url" value="${broker.url}"/>
    <resourceAdapter id="corduroy">
        <properties.corduroy User="${broker.user}" Password="${broker.password}"/>
    </resourceAdapter>

    <jmsActivationSpec id="plain/JobBean"><properties.corduroy/></jmsActivationSpec>
    <jmsActivationSpec id="plain/NoticeBean"><properties.corduroy/></jmsActivationSpec>
    <jmsActivationSpec id="plain/ConfiguredBean"><properties.corduroy/></jmsActivationSpec>
    <jmsActivationSpec id="plain/UnnamedBean"><properties.corduroy/></jmsActivationSpec>
    <jmsActivationSpec id="plain/LibertyBean"><properties.corduroy/></jmsActivationSpec>
    <jmsTopic jndiName="jms/spaced"><properties.corduroy topicSpace="plain.space"/></jmsTopic>
    <jmsQueue id="configured" jndiName="jms/configured"><properties.corduroy queueName="plain.configured"/></jmsQueue>

    <!-- For each bean its activation, and its queue or topic under the name that it says. -->
    <jmsActivationSpec id="orders/OrderBean"><properties.corduroy/></jmsActivationSpec>
    <jmsActivationSpec id="orders/NewsBean"><properties.corduroy/></jmsActivationSpec>
    <jmsActivationSpec id="orders/ArchiveBean"><properties.corduroy/></jmsActivationSpec>
    <jmsActivationSpec id="orders/AuditBean"><properties.corduroy/></jmsActivationSpec>
    <jmsActivationSpec id="orders/LooseBean"><properties.corduroy/></jmsActivationSpec>
    <jmsActivationSpec id="orders/OwnTransactionsBean"><properties.corduroy/></jmsActivationSpec>
    <jmsActivationSpec id="ledger/DepositBean"><properties.corduroy/></jmsActivationSpec>
    <jmsQueue id="deposits" jndiName="deposits"><properties.corduroy Name="deposits"/></jmsQueue>
    <jmsQueue id="orders" jndiName="orders"><properties.corduroy Name="orders"/></jmsQueue>
    <jmsQueue id="loose" jndiName="loose"><properties.corduroy Name="loose"/></jmsQueue>
    <jmsQueue id="own" jndiName="own"><properties.corduroy Name="own"/></jmsQueue>
    <jmsTopic id="news" jndiName="news"><properties.corduroy Name="news"/></jmsTopic>

    <dataSource jndiName="jdbc/orders" type="javax.sql.XADataSource">
        <jdbcDriver javax.sql.XADataSource="org.apache.derby.jdbc.ClientXADataSource">
            <library><fileset dir="${server.config.dir}/derby"/></library>
        </jdbcDriver>
        <properties serverName="127.0.0.1" portNumber="${database.port}" databaseName="orders" user="app" password="app"/>
    </dataSource>
    <dataSource jndiName="jdbc/bookings" type="javax.sql.XADataSource">
        <jdbcDriver libraryRef="global"/>
        <properties.postgresql serverName="127.0.0.1" portNumber="${bookings.port}" databaseName="postgres" user="test" password="test"/>
    </dataSource>
</server>

<?xml version="1.0" encoding="UTF-8"?>
<!-- What WildFly makes of the archive when it is deployed without a configuration of its own. -->
<ironjacamar xmlns="http://www.jboss.org/ironjacamar/schema">
    <transaction-support>XATransaction</transaction-support>
    <connection-definitions>
        <!-- With tracking, WildFly destroys a connection that is still open when its transaction ends. -->
        <connection-definition class-name="io.corduroy.ra.outbound.CorduroyManagedConnectionFactory"
                               jndi-name="java:/jms/corduroy" pool-name="corduroy" enabled="true" use-java-context="true"
                               tracking="false">
            <xa-pool>
                <min-pool-size>0</min-pool-size>
                <max-pool-size>${corduroy.pool-size:50}</max-pool-size>
            </xa-pool>
            <!-- WildFly recovers only with credentials. For the defaults here, the adapter uses its configured login. -->
            <recovery>
                <recover-credential>
                    <user-name>${corduroy.user:recovery}</user-name>
                    <password>${corduroy.password:recovery}</password>
                </recover-credential>
            </recovery>
        </connection-definition>
    </connection-definitions>
</ironjacamar>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>corduroy-tck-tests</artifactId>
    <packaging>pom</packaging>
    <name>Corduroy: tests of the whole</name>

    <properties>
        <unshipped>true</unshipped>
        <maven.deploy.skip>true</maven.deploy.skip>

        <!-- Libraries and servers that only these modules use. -->
        <!-- Classic reads activemq.xml with it. -->
        <spring-context.version>6.2.19</spring-context.version>
        <narayana.version>7.3.4.Final</narayana.version>
        <jboss-logging.version>3.6.3.Final</jboss-logging.version>
        <mock-oauth2-server.version>3.0.3</mock-oauth2-server.version>
        <jose4j.version>0.9.7</jose4j.version>
        <jazzer.version>0.30.0</jazzer.version>
        <postgresql.version>42.7.15</postgresql.version>
        <artemis-javax.version>2.42.0</artemis-javax.version>
        <activemq-java8.version>5.15.16</activemq-java8.version>
        <activemq-javax.version>5.16.7</activemq-javax.version>
        <joram-tests.version>6.2.8</joram-tests.version>
        <opentelemetry-agent.version>2.34.0</opentelemetry-agent.version>
        <kafka3.version>3.9.1</kafka3.version>
        <!-- Debezium uses internal classes of kafka-clients that 4.4 has moved. -->
        <kafka-connect.version>4.3.1</kafka-connect.version>
        <debezium.version>3.6.1.Final</debezium.version>
        <flink.version>2.2.1</flink.version>
        <flink-kafka.version>5.0.0-2.2</flink-kafka.version>
        <spark.version>4.3.0</spark.version>
        <tck-common.version>11.1.0</tck-common.version>
        <tck-porting.version>11.0.6</tck-porting.version>
        <shrinkwrap.version>1.2.6</shrinkwrap.version>
        <asm.version>9.9.1</asm.version>
        <glassfish.version>7.0.21</glassfish.version>
        <wildfly-javax.version>26.1.3.Final</wildfly-javax.version>
        <payara-javax.version>5.2022.5</payara-javax.version>
        <tomee-javax.version>8.0.13</tomee-javax.version>
    </properties>

    <modules>
        <module>support/build-report</module>
        <module>support/property-support</module>
        <module>support/harness</module>
        <!-- The longest suites first, for the parallel build. -->
        <module>project/compatibility</module>
        <module>faults/processes</module>
        <module>faults/scale</module>
        <module>models/model</module>
        <module>specification/conformance</module>
        <module>project/architecture</module>
        <module>project/manual</module>
        <module>models/simulation</module>
        <module>specification/conformance-javax</module>
        <module>specification/tck</module>
        <module>ecosystem/drop-in</module>
        <module>ecosystem/examples</module>
        <module>ecosystem/transfer</module>
        <module>ecosystem/peers</module>
        <module>ecosystem/oauth</module>
        <module>models/fuzz</module>
        <module>faults/global-transactions</module>
        <module>ecosystem/servers</module>
    </modules>

    <build>
        <pluginManagement>
            <plugins>
                <plugin>
                    <!-- A module that has only tests has no jar, and sets maven.install.skip. -->
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-jar-plugin</artifactId>
                    <configuration>
                        <skipIfEmpty>true</skipIfEmpty>
                    </configuration>
                </plugin>
            </plugins>
        </pluginManagement>
    </build>

    <profiles>
        <profile>
            <id>ci</id>
            <modules>
                <module>ecosystem/kafka</module>
                <module>faults/endurance</module>
                <module>specification/tck-container</module>
            </modules>
        </profile>
        <profile>
            <id>full</id>
            <modules>
                <module>specification/conformance-artemis</module>
                <module>ecosystem/kafka</module>
                <module>faults/endurance</module>
                <module>specification/tck-container</module>
            </modules>
        </profile>
        <profile>
            <id>servers</id>
            <modules>
                <module>specification/tck-container</module>
            </modules>
        </profile>
    </profiles>
</project>

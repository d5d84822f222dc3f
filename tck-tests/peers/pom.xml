<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy-tck-tests</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>corduroy-peer-tests</artifactId>
    <name>Corduroy: comparisons with Artemis and Classic</name>
    <properties>
        <!-- The two brokers' dependencies do not converge. -->
        <enforcer.skip>true</enforcer.skip>
        <maven.install.skip>true</maven.install.skip>
    </properties>
    <dependencies>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-cli</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.artemis</groupId>
            <artifactId>artemis-server</artifactId>
            <version>${artemis.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.artemis</groupId>
            <artifactId>artemis-jakarta-client</artifactId>
            <version>${artemis.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.activemq</groupId>
            <artifactId>activemq-broker</artifactId>
            <version>${activemq.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.opentelemetry.javaagent</groupId>
            <artifactId>opentelemetry-javaagent</artifactId>
            <version>${opentelemetry-agent.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.activemq</groupId>
            <artifactId>activemq-kahadb-store</artifactId>
            <version>${activemq.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-harness</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>
    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <!-- Tests expect warnings that the client logs once per process. -->
                    <reuseForks>false</reuseForks>
                    <environmentVariables>
                        <!-- At level info, Artemis logs every message. -->
                        <CORDUROY_LOG>warn</CORDUROY_LOG>
                    </environmentVariables>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>

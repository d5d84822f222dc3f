<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy-tck-tests</artifactId>
        <version>${revision}</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>corduroy-fuzz-tests</artifactId>
    <name>Corduroy: fuzz targets</name>

    <properties>
        <!-- Options make single tests run for hours. -->
        <junit.jupiter.execution.timeout.testable.method.default>${test.timeout-s}00</junit.jupiter.execution.timeout.testable.method.default>
        <maven.install.skip>true</maven.install.skip>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-cli</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.code-intelligence</groupId>
            <artifactId>jazzer</artifactId>
            <version>${jazzer.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.activemq</groupId>
            <artifactId>activemq-client</artifactId>
            <version>${activemq.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.artemis</groupId>
            <artifactId>artemis-jakarta-client</artifactId>
            <version>${artemis-amqp.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-harness</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>
    <build>
        <testResources>
            <testResource>
                <directory>src/test/resources</directory>
            </testResource>
            <!-- Golden files are seeds too. -->
            <testResource>
                <directory>../../../jms-provider/protocol/src/test/resources/golden/frame</directory>
                <targetPath>seeds/client-frame</targetPath>
            </testResource>
            <testResource>
                <directory>../../../jms-provider/protocol/src/test/resources/golden/frame</directory>
                <targetPath>seeds/server-frame</targetPath>
            </testResource>
            <testResource>
                <directory>../../../jms-provider/protocol/src/test/resources/golden/message</directory>
                <targetPath>seeds/message</targetPath>
            </testResource>
            <testResource>
                <directory>../../../cluster/replication/src/test/resources/io/corduroy/replication/wire</directory>
                <targetPath>seeds/peer-frame</targetPath>
            </testResource>
            <testResource>
                <directory>../../ecosystem/transfer/src/test/resources/golden</directory>
                <targetPath>seeds/import-file</targetPath>
            </testResource>
        </testResources>
    </build>
</project>

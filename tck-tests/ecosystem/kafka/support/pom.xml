<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy-kafka-tests</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>corduroy-kafka-test-support</artifactId>
    <name>Corduroy: processes for the tests with Kafka clients</name>
    <dependencies>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-harness</artifactId>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-cli</artifactId>
            <scope>provided</scope>
            <exclusions>
                <!-- This dependency only orders the build: the tests start corduroy.jar. -->
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <!-- Each module brings the version of Kafka that its tool needs. -->
        <dependency>
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka-clients</artifactId>
            <version>${kafka.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka_2.13</artifactId>
            <version>${kafka.version}</version>
            <scope>provided</scope>
            <exclusions>
                <!-- Not published with this version, and the broker does not need it. -->
                <exclusion>
                    <groupId>org.apache.kafka</groupId>
                    <artifactId>kafka-tools-api</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
    </dependencies>
</project>

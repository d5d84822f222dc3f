<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy-cluster</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>corduroy-membership</artifactId>

    <name>Corduroy: membership</name>

    <properties>
        <module.name>io.corduroy.membership</module.name>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-transport</artifactId>
        </dependency>
        <dependency>
            <groupId>org.jgroups</groupId>
            <artifactId>jgroups</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.h2database</groupId>
            <artifactId>h2</artifactId>
            <version>${h2.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-harness</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>

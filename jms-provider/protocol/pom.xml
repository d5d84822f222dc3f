<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy-jms-provider</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>corduroy-protocol</artifactId>

    <name>Corduroy: protocol</name>

    <properties>
        <module.name>io.corduroy.protocol</module.name>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-transport</artifactId>
        </dependency>
        <dependency>
            <groupId>net.jqwik</groupId>
            <artifactId>jqwik</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-property-support</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.moditect</groupId>
                <artifactId>moditect-maven-plugin</artifactId>
            </plugin>
        </plugins>
    </build>
</project>

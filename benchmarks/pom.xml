<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>corduroy-benchmarks</artifactId>
    <packaging>pom</packaging>
    <name>Corduroy: benchmarks</name>

    <properties>
        <unshipped>true</unshipped>
        <maven.deploy.skip>true</maven.deploy.skip>
    </properties>

    <modules>
        <module>demo</module>
        <module>load</module>
        <module>micro</module>
    </modules>

    <profiles>
        <profile>
            <!-- mvn -Pbenchmarks …: those that are compared, with all that they need. -->
            <id>benchmarks</id>
            <modules>
                <module>contenders</module>
            </modules>
        </profile>
    </profiles>
</project>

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
    </properties>

    <modules>
        <module>build-report</module>
        <module>property-support</module>
        <module>harness</module>
        <!-- The longest suites first, for the parallel build. -->
        <module>compatibility</module>
        <module>faults</module>
        <module>scale</module>
        <module>model</module>
        <module>conformance</module>
        <module>architecture</module>
        <module>manual</module>
        <module>simulation</module>
        <module>conformance-javax</module>
        <module>tck</module>
        <module>drop-in</module>
        <module>examples</module>
        <module>transfer</module>
        <module>peers</module>
        <module>oauth</module>
        <module>fuzz</module>
        <module>global-transactions</module>
        <module>servers</module>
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
                <module>kafka</module>
                <module>endurance</module>
                <module>tck-container</module>
            </modules>
        </profile>
        <profile>
            <id>full</id>
            <modules>
                <module>conformance-artemis</module>
                <module>kafka</module>
                <module>endurance</module>
                <module>tck-container</module>
            </modules>
        </profile>
        <profile>
            <id>servers</id>
            <modules>
                <module>tck-container</module>
            </modules>
        </profile>
    </profiles>
</project>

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
    <artifactId>corduroy-kafka-tests</artifactId>
    <name>Corduroy: tests with Kafka clients</name>
    <packaging>pom</packaging>
    <modules>
        <module>support</module>
        <module>clients</module>
        <module>streams</module>
        <module>connect</module>
        <module>flink</module>
        <module>spark</module>
    </modules>
    <properties>
        <!-- Options make single tests run for hours. -->
        <junit.jupiter.execution.timeout.testable.method.default>${test.timeout-s}00</junit.jupiter.execution.timeout.testable.method.default>
        <!-- The dependencies of Kafka, Flink and Spark do not converge. -->
        <enforcer.skip>true</enforcer.skip>
    </properties>
    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- These tests need the packaged command. -->
                        <id>default-test</id>
                        <phase>integration-test</phase>
                        <configuration>
                            <systemPropertyVariables>
                                <checkout>${maven.multiModuleProjectDirectory}</checkout>
                            </systemPropertyVariables>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>

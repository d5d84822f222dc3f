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
    <artifactId>corduroy-simulation</artifactId>

    <name>Corduroy: simulation</name>

    <properties>
        <!-- Options make single tests run for hours. -->
        <junit.jupiter.execution.timeout.testable.method.default>${test.timeout-s}00</junit.jupiter.execution.timeout.testable.method.default>
        <cluster.seeds>12</cluster.seeds>
        <test.jvm.args>${seeded.jvm.args}</test.jvm.args>
        <!-- As given by -D; empty means the default of the test that reads it. -->
        <seed/>
        <seeds/>
        <first/>
        <nodes/>
        <partitions/>
        <trace/>
        <mutants/>
        <mix/>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-broker</artifactId>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-client</artifactId>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-server</artifactId>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-openwire</artifactId>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-amqp</artifactId>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-stomp</artifactId>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-log-engine</artifactId>
            <version>${project.version}</version>
            <type>test-jar</type>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <systemPropertyVariables>
                        <seed>${seed}</seed>
                        <cluster.seeds>${cluster.seeds}</cluster.seeds>
                        <seeds>${seeds}</seeds>
                        <first>${first}</first>
                        <nodes>${nodes}</nodes>
                        <partitions>${partitions}</partitions>
                        <trace>${trace}</trace>
                        <mutants>${mutants}</mutants>
                        <mix>${mix}</mix>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>full</id>
            <properties>
                <cluster.seeds>300</cluster.seeds>
            </properties>
        </profile>
    </profiles>
</project>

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
    <artifactId>corduroy-faults</artifactId>
    <name>Corduroy: faults of real processes</name>

    <properties>
        <!-- For this VM and those that it starts, most of which do not live long enough for the optimising compiler. -->
        <java.options>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</java.options>
        <test.jvm.args/>
        <kills>3</kills>
        <leaderKills>1</leaderKills>
        <size>64m</size>
        <cuts>3</cuts>
        <trials>60</trials>
        <interleavings>15</interleavings>
        <nodes>3</nodes>
        <partitions>1</partitions>
        <!-- Pauses may last three times as long as promised: a build shares its machine. -->
        <patience>3</patience>
        <faults>all</faults>
        <backlog>20000</backlog>
        <restarts>1</restarts>
        <copy.mib>64</copy.mib>
        <copy.rate>64MiB</copy.rate>
        <runs>1</runs>
        <promotions>2</promotions>
        <!-- Fixed, so that a build is repeatable. -Dseed=random takes a new one. -->
        <seed>1</seed>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-harness</artifactId>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-cli</artifactId>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-server</artifactId>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-log-engine</artifactId>
        </dependency>
        <dependency>
            <groupId>org.apache.kafka</groupId>
            <artifactId>kafka-clients</artifactId>
            <version>${kafka.version}</version>
        </dependency>
        <dependency>
            <groupId>org.hdrhistogram</groupId>
            <artifactId>HdrHistogram</artifactId>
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
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <useManifestOnlyJar>false</useManifestOnlyJar>
                    <environmentVariables>
                        <JAVA_TOOL_OPTIONS>${java.options}</JAVA_TOOL_OPTIONS>
                    </environmentVariables>
                    <systemPropertyVariables>
                        <kills>${kills}</kills>
                        <leaderKills>${leaderKills}</leaderKills>
                        <size>${size}</size>
                        <cuts>${cuts}</cuts>
                        <trials>${trials}</trials>
                        <interleavings>${interleavings}</interleavings>
                        <nodes>${nodes}</nodes>
                        <partitions>${partitions}</partitions>
                        <patience>${patience}</patience>
                        <faults>${faults}</faults>
                        <backlog>${backlog}</backlog>
                        <restarts>${restarts}</restarts>
                        <copy.mib>${copy.mib}</copy.mib>
                        <copy.rate>${copy.rate}</copy.rate>
                        <runs>${runs}</runs>
                        <promotions>${promotions}</promotions>
                        <seed>${seed}</seed>
                        <work.dir>${project.build.directory}</work.dir>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>full</id>
            <properties>
                <kills>8</kills>
                <cuts>6</cuts>
                <trials>150</trials>
                <interleavings>40</interleavings>
                <runs>3</runs>
                <promotions>5</promotions>
                <leaderKills>2</leaderKills>
            </properties>
        </profile>
    </profiles>
</project>

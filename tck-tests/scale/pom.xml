<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy-tck-tests</artifactId>
        <version>0.1.0-SNAPSHOT</version>
    </parent>
    <artifactId>corduroy-scale</artifactId>
    <name>Corduroy: scale and limits of real processes</name>

    <properties>
        <!-- For this VM and those that it starts, most of which do not live long enough for the optimising compiler. -->
        <java.options>-XX:TieredStopAtLevel=1</java.options>
        <!-- Small sizes, some seconds each; -Pfull-size takes those of the promise. -->
        <queues>300</queues>
        <forgotten>60</forgotten>
        <traffic.mib>192</traffic.mib>
        <traffic.segment.mib>8</traffic.segment.mib>
        <traffic.limit.mib>112</traffic.limit.mib>
        <retained.mib>32</retained.mib>
        <backlog>60000</backlog>
        <places>10000000</places>
        <backlog.heap>160m</backlog.heap>
        <backlog.sample>15000</backlog.sample>
        <flood.seconds>4</flood.seconds>
        <drain.queues>40</drain.queues>
        <drain.mib>24</drain.mib>
        <drain.drained>3</drain.drained>
        <selected.backlog>60000</selected.backlog>
        <selected.large>24</selected.large>
        <growth>2000</growth>
        <stream.messages>1000000</stream.messages>
        <delayed>40000</delayed>
        <delayed.seconds>2</delayed.seconds>
        <!-- Where the data goes; the directory is deleted again. -->
        <scale.dir>${project.build.directory}</scale.dir>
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
                        <queues>${queues}</queues>
                        <forgotten>${forgotten}</forgotten>
                        <traffic.mib>${traffic.mib}</traffic.mib>
                        <traffic.segment.mib>${traffic.segment.mib}</traffic.segment.mib>
                        <traffic.limit.mib>${traffic.limit.mib}</traffic.limit.mib>
                        <retained.mib>${retained.mib}</retained.mib>
                        <backlog>${backlog}</backlog>
                        <places>${places}</places>
                        <backlog.heap>${backlog.heap}</backlog.heap>
                        <backlog.sample>${backlog.sample}</backlog.sample>
                        <flood.seconds>${flood.seconds}</flood.seconds>
                        <drain.queues>${drain.queues}</drain.queues>
                        <drain.mib>${drain.mib}</drain.mib>
                        <drain.drained>${drain.drained}</drain.drained>
                        <selected.backlog>${selected.backlog}</selected.backlog>
                        <selected.large>${selected.large}</selected.large>
                        <growth>${growth}</growth>
                        <stream.messages>${stream.messages}</stream.messages>
                        <delayed>${delayed}</delayed>
                        <delayed.seconds>${delayed.seconds}</delayed.seconds>
                        <scale.dir>${scale.dir}</scale.dir>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>full-size</id>
            <properties>
                <java.options>-XX:TieredStopAtLevel=4</java.options>
                <queues>10000</queues>
                <forgotten>1000</forgotten>
                <traffic.mib>20480</traffic.mib>
                <traffic.segment.mib>64</traffic.segment.mib>
                <traffic.limit.mib>1024</traffic.limit.mib>
                <retained.mib>1024</retained.mib>
                <backlog>5000000</backlog>
                <places>1000000000</places>
                <backlog.heap>1g</backlog.heap>
                <backlog.sample>200000</backlog.sample>
                <flood.seconds>60</flood.seconds>
                <drain.queues>1000</drain.queues>
                <drain.mib>10240</drain.mib>
                <drain.drained>20</drain.drained>
                <selected.backlog>1000000</selected.backlog>
                <selected.large>250</selected.large>
                <growth>1000000</growth>
                <stream.messages>100000000</stream.messages>
                <delayed>10000000</delayed>
                <delayed.seconds>240</delayed.seconds>
            </properties>
        </profile>
    </profiles>
</project>

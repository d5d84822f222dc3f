<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy-contenders</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>corduroy-contender-openmq</artifactId>
    <name>Corduroy: contender, Eclipse OpenMQ</name>

    <properties>
        <!-- 6.6 and later need Java 21. -->
        <openmq.version>6.5.1</openmq.version>
    </properties>

    <build>
        <plugins>
            <plugin>
                <!-- Of version 6 the registry has no jars of its own, but the distribution: its jars are used where they are unpacked. -->
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>distribution</id>
                        <phase>package</phase>
                        <goals>
                            <goal>unpack</goal>
                        </goals>
                        <configuration>
                            <artifactItems>
                                <artifactItem>
                                    <groupId>org.glassfish.mq</groupId>
                                    <artifactId>mq-distribution</artifactId>
                                    <version>${openmq.version}</version>
                                    <type>zip</type>
                                </artifactItem>
                            </artifactItems>
                            <includes>mq/lib/**,mq/etc/**</includes>
                            <outputDirectory>${project.build.directory}</outputDirectory>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>

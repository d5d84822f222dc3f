<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy-benchmarks</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>corduroy-contenders</artifactId>
    <packaging>pom</packaging>
    <name>Corduroy: contenders</name>
    <description>Who is compared, each with a class path of its own in target/classpath.txt. Built with -Pbenchmarks only.</description>

    <modules>
        <module>corduroy</module>
        <module>artemis</module>
        <module>classic</module>
        <module>qpid</module>
        <module>kafka</module>
        <module>interfaces</module>
    </modules>

    <properties>
        <!-- What others depend on is theirs. -->
        <enforcer.skip>true</enforcer.skip>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-load</artifactId>
            <version>${project.version}</version>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>class-path</id>
                        <phase>package</phase>
                        <goals>
                            <goal>build-classpath</goal>
                        </goals>
                        <configuration>
                            <outputFile>${project.build.directory}/classpath.txt</outputFile>
                            <prefix/>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>

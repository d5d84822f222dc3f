<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy-benchmarks</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>corduroy-demo</artifactId>
    <name>Corduroy: the ten-minute demo</name>

    <properties>
        <file/>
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
            <groupId>org.hdrhistogram</groupId>
            <artifactId>HdrHistogram</artifactId>
        </dependency>
    </dependencies>

    <profiles>
        <profile>
            <id>demo</id>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.codehaus.mojo</groupId>
                        <artifactId>exec-maven-plugin</artifactId>
                        <version>3.6.4</version>
                        <executions>
                            <execution>
                                <id>demo</id>
                                <phase>package</phase>
                                <goals>
                                    <goal>exec</goal>
                                </goals>
                                <configuration>
                                    <executable>${java.home}/bin/java</executable>
                                    <environmentVariables>
                                        <!-- The demo kills the broker on purpose, so reconnect warnings are noise. -->
                                        <CORDUROY_LOG>error</CORDUROY_LOG>
                                    </environmentVariables>
                                    <arguments>
                                        <argument>-XX:TieredStopAtLevel=1</argument>
                                        <argument>-Ddemo.directory=${project.build.directory}/demo</argument>
                                        <argument>-cp</argument>
                                        <classpath/>
                                        <argument>io.corduroy.demo.Demo</argument>
                                        <argument>${file}</argument>
                                    </arguments>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>

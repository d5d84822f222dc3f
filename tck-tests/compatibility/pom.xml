<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy-tck-tests</artifactId>
        <version>0.1.0-SNAPSHOT</version>
    </parent>
    <artifactId>corduroy-compatibility</artifactId>
    <name>Corduroy: compatibility with the release</name>
    <properties>
        <!-- These tests end before the optimizing compiler pays off. -->
        <test.jvm.args>-XX:TieredStopAtLevel=1</test.jvm.args>
        <release.commit>f12cce93</release.commit>
    </properties>
    <dependencies>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-harness</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-cli</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-ra</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.github.siom79.japicmp</groupId>
            <artifactId>japicmp</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>
    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- These tests need the packaged jars. -->
                        <id>default-test</id>
                        <phase>integration-test</phase>
                        <configuration>
                            <systemPropertyVariables>
                                <release.commit>${release.commit}</release.commit>
                                <checkout>${maven.multiModuleProjectDirectory}</checkout>
                                <maven.home>${maven.home}</maven.home>
                                <maven.repository>${settings.localRepository}</maven.repository>
                            </systemPropertyVariables>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy-ra-adapter</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>corduroy-ra-archive</artifactId>
    <packaging>rar</packaging>
    <name>Corduroy: resource adapter, corduroy-ra.rar</name>
    <description>What is deployed on an application server.</description>

    <dependencies>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-ra</artifactId>
        </dependency>
        <!-- For corduroy:embedded: URLs; see decisions/0002. -->
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-server</artifactId>
            <exclusions>
                <!-- Only the HTTP listener needs it, which the archive lacks. WildFly Preview logs errors for its classes. -->
                <exclusion>
                    <groupId>io.micrometer</groupId>
                    <artifactId>micrometer-registry-prometheus</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <!-- Into the log of servers that have no SLF4J of their own. -->
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-jdk14</artifactId>
        </dependency>
        <dependency>
            <groupId>jakarta.jms</groupId>
            <artifactId>jakarta.jms-api</artifactId>
            <scope>provided</scope>
        </dependency>
    </dependencies>

    <build>
        <finalName>corduroy-ra</finalName>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-rar-plugin</artifactId>
                <extensions>true</extensions>
                <configuration>
                    <includeJar>false</includeJar>
                    <filterRarSourceDirectory>true</filterRarSourceDirectory>
                    <!-- By default, the source would overwrite the filtered copy. -->
                    <raXmlFile>${project.build.directory}/${project.build.finalName}/META-INF/ra.xml</raXmlFile>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>

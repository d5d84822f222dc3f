<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>corduroy-ra-adapter</artifactId>
    <packaging>pom</packaging>
    <name>Corduroy: resource adapter</name>

    <modules>
        <module>adapter</module>
        <module>archive</module>
        <module>archive-javax</module>
        <module>wildfly</module>
        <module>glassfish</module>
        <module>tomee</module>
    </modules>

    <build>
        <pluginManagement>
            <plugins>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-rar-plugin</artifactId>
                    <configuration>
                        <rarResources>
                            <rarResource>
                                <directory>${project.basedir}/../..</directory>
                                <targetPath>META-INF</targetPath>
                                <includes>
                                    <include>LICENSE</include>
                                </includes>
                            </rarResource>
                            <rarResource>
                                <directory>${project.basedir}/../../jms-provider/distribution/src/main/dist/licenses</directory>
                                <targetPath>META-INF</targetPath>
                                <includes>
                                    <include>THIRD-PARTY-LICENSES.txt</include>
                                </includes>
                            </rarResource>
                        </rarResources>
                    </configuration>
                </plugin>
            </plugins>
        </pluginManagement>
    </build>
</project>

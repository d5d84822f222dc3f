<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>corduroy-jms-provider</artifactId>
    <packaging>pom</packaging>
    <name>Corduroy: JMS provider</name>

    <modules>
        <module>bom</module>
        <module>protocol</module>
        <module>selector</module>
        <module>broker</module>
        <module>server</module>
        <module>client/engine</module>
        <module>client/jms</module>
        <module>client/javax</module>
        <module>client/shaded</module>
        <module>listeners/http</module>
        <module>listeners/kafka</module>
        <module>listeners/gateway</module>
        <module>listeners/openwire</module>
        <module>listeners/amqp</module>
        <module>listeners/stomp</module>
        <module>listeners/artemis</module>
        <module>cli</module>
        <module>client/spring-boot-starter</module>
        <module>junit</module>
        <module>distribution</module>
    </modules>
</project>

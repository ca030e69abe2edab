<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-broker-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>kq-broker-node</artifactId>
  <name>kq broker-node</name>
  <description>The node: its main class, and the wiring of the core, the protocols and the features.</description>
  <dependencies>
    <dependency><groupId>io.kq</groupId><artifactId>kq-broker-host</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-registry</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-console</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-backup</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId></dependency>
  </dependencies>
  <build>
    <resources>
      <!-- version.properties takes the project's version. -->
      <resource><directory>src/main/resources</directory><filtering>true</filtering></resource>
    </resources>
  </build>
  <profiles>
    <profile>
      <id>tests</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>io.kq</groupId><artifactId>kq-broker-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>

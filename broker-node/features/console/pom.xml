<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-broker-parent</artifactId><version>0.6.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>kq-console</artifactId>
  <name>kq console</name>
  <description>The web console and its JSON API.</description>
  <dependencies>
    <dependency><groupId>io.kq</groupId><artifactId>kq-broker-host</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-schema-formats</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/console</directory><targetPath>console</targetPath></resource>
    </resources>
  </build>
  <profiles>
    <profile>
      <id>tests</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>io.kq</groupId><artifactId>kq-broker-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.kq</groupId><artifactId>kq-broker-grpc</artifactId><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>

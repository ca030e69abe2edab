<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-broker-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>kq-broker-grpc</artifactId>
  <name>kq broker-grpc</name>
  <description>The gRPC services for clients and other nodes, and the HTTP transport.</description>
  <dependencies>
    <dependency><groupId>io.kq</groupId><artifactId>kq-broker-core</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-broker-cluster</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-services</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-inprocess</artifactId></dependency>
  </dependencies>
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

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-broker-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>kq-broker-core</artifactId>
  <name>kq broker-core</name>
  <description>The request layer, security, settings and health. It knows no wire protocol.</description>
  <dependencies>
    <dependency><groupId>io.kq</groupId><artifactId>kq-runtime</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-protocol</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-log-store</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-metadata-raft</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-broker-data</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-broker-balancer</artifactId></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-x86_64</classifier></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-aarch_64</classifier></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId><classifier>linux-x86_64</classifier></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId><classifier>linux-aarch_64</classifier></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
  </dependencies>
  <profiles>
    <profile>
      <id>tests</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>

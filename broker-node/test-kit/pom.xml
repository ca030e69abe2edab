<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-broker-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>kq-broker-test-kit</artifactId>
  <name>kq broker-test-kit</name>
  <description>Fixtures that start whole nodes inside a test's JVM. Depend on its test jar.</description>
  <dependencies>
    <dependency><groupId>io.kq</groupId><artifactId>kq-broker-node</artifactId></dependency>
  </dependencies>
  <profiles>
    <profile>
      <id>tests</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>io.kq</groupId><artifactId>kq-runtime</artifactId><type>test-jar</type></dependency>
        <dependency><groupId>io.kq</groupId><artifactId>kq-log-store</artifactId><type>test-jar</type></dependency>
        <dependency><groupId>io.kq</groupId><artifactId>kq-broker-data</artifactId><type>test-jar</type></dependency>
        <dependency><groupId>io.kq</groupId><artifactId>kq-broker-core</artifactId><type>test-jar</type></dependency>
        <dependency><groupId>io.kq</groupId><artifactId>kq-broker-kafka</artifactId><type>test-jar</type></dependency>
        <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-parent</artifactId><version>0.6.0</version><relativePath>../../../pom.xml</relativePath></parent>
  <artifactId>kq-mirror</artifactId>
  <name>kq mirror</name>
  <description>Mirrors another cluster through the Kafka protocol. The node loads it only if mirrors are configured.</description>
  <dependencies>
    <dependency><groupId>io.kq</groupId><artifactId>kq-broker-host</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-registry</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-client</artifactId></dependency>
    <!-- Not relocated, because login plug-ins are compiled against it. -->
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version></dependency>
    <!-- Kafka's OAuth login needs it, but kafka-clients does not declare it. -->
    <dependency><groupId>org.bitbucket.b_c</groupId><artifactId>jose4j</artifactId><version>${jose4j.version}</version><scope>runtime</scope></dependency>
  </dependencies>
  <profiles>
    <profile>
      <id>tests</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>io.kq</groupId><artifactId>kq-broker-test-kit</artifactId><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>

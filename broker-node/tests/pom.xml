<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-broker-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>kq-broker-tests</artifactId>
  <name>kq broker-tests</name>
  <description>Tests that need a whole node or both protocols. No module depends on this one, so none waits for them.</description>
  <dependencies>
    <dependency><groupId>io.kq</groupId><artifactId>kq-broker-node</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-mirror</artifactId></dependency>
  </dependencies>
  <profiles>
    <profile>
      <id>tests</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>io.kq</groupId><artifactId>kq-broker-test-kit</artifactId><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.kq</groupId><artifactId>kq-broker-grpc</artifactId><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.kq</groupId><artifactId>kq-broker-host</artifactId><type>test-jar</type><scope>test</scope></dependency>
        <!-- For KafkaToolsIT, without what only Kafka's servers need. -->
        <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-tools</artifactId><version>${kafka.version}</version><scope>test</scope>
          <exclusions>
            <exclusion><groupId>org.apache.kafka</groupId><artifactId>connect-runtime</artifactId></exclusion>
            <exclusion><groupId>org.apache.kafka</groupId><artifactId>kafka-server</artifactId></exclusion>
            <exclusion><groupId>org.apache.kafka</groupId><artifactId>kafka-coordinator-common</artifactId></exclusion>
            <exclusion><groupId>org.apache.kafka</groupId><artifactId>kafka-group-coordinator</artifactId></exclusion>
            <exclusion><groupId>org.apache.kafka</groupId><artifactId>kafka-share-coordinator</artifactId></exclusion>
            <exclusion><groupId>org.apache.kafka</groupId><artifactId>kafka-transaction-coordinator</artifactId></exclusion>
            <exclusion><groupId>com.fasterxml.jackson.jakarta.rs</groupId><artifactId>*</artifactId></exclusion>
            <exclusion><groupId>org.bitbucket.b_c</groupId><artifactId>jose4j</artifactId></exclusion>
          </exclusions></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>kq-system-tests</artifactId>
  <name>kq system-tests</name>
  <description>Rules over all modules, and tests that start real nodes.</description>
  <properties><unit.test.jit.level>1</unit.test.jit.level></properties>
  <dependencies>
    <dependency><groupId>io.kq</groupId><artifactId>kq-runtime</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-protocol</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-log-store</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-mirror</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-remote-s3</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-metadata-raft</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-broker-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-client</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-embedded</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-cli</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-runtime</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>${kafka.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <!-- Not for their classes: they have been built before these tests run. -->
    <dependency><groupId>io.kq</groupId><artifactId>kq-examples</artifactId><version>${project.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-deploy</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration><skipIfEmpty>true</skipIfEmpty></configuration>
      </plugin>
    </plugins>
  </build>
</project>

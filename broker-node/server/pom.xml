<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-parent</artifactId><version>0.4.0</version></parent>
  <artifactId>kq-broker-node</artifactId>
  <name>kq broker-node</name>
  <properties><unit.test.jit.level>1</unit.test.jit.level></properties>
  <dependencies>
    <dependency><groupId>io.kq</groupId><artifactId>kq-runtime</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-protocol</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-log-store</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-metadata-raft</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-broker-data</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-kafka-messages</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-schema-formats</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-services</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-inprocess</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-x86_64</classifier></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-aarch_64</classifier></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId><classifier>linux-x86_64</classifier></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId><classifier>linux-aarch_64</classifier></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
  </dependencies>
  <build>
    <resources>
      <!-- version.properties takes the project's version. -->
      <resource><directory>src/main/resources</directory><filtering>true</filtering></resource>
      <resource><directory>src/main/console</directory><targetPath>console</targetPath></resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
        <!-- These tests mostly wait for nodes to start, and all later modules wait for them. -->
        <configuration><forkCount>2</forkCount></configuration>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <id>tests</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>io.kq</groupId><artifactId>kq-runtime</artifactId><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.kq</groupId><artifactId>kq-log-store</artifactId><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.kq</groupId><artifactId>kq-broker-data</artifactId><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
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
      <!-- Other modules start nodes with the fixtures of these tests. -->
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
            <executions><execution><id>fixtures</id><goals><goal>test-jar</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

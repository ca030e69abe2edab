<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>kq-broker-parent</artifactId>
  <packaging>pom</packaging>
  <name>kq broker-parent</name>
  <description>The modules of a node. Those from the core to the server inherit their test set-up from here.</description>
  <modules>
    <module>data</module>
    <module>balancer</module>
    <module>core</module>
    <module>cluster</module>
    <module>grpc</module>
    <module>kafka-messages</module>
    <module>kafka</module>
    <module>host</module>
    <module>features/registry</module>
    <module>features/console</module>
    <module>features/backup</module>
    <module>features/remote-s3</module>
    <module>server</module>
    <module>test-kit</module>
    <module>features/mirror</module>
    <module>embedded</module>
    <module>tests</module>
  </modules>
  <properties><unit.test.jit.level>1</unit.test.jit.level></properties>
  <profiles>
    <profile>
      <id>tests</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>io.kq</groupId><artifactId>kq-runtime</artifactId><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.kq</groupId><artifactId>kq-log-store</artifactId><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.kq</groupId><artifactId>kq-broker-data</artifactId><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <!-- Later modules use the fixtures of earlier ones. -->
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution><id>fixtures</id><goals><goal>test-jar</goal></goals><configuration><skipIfEmpty>true</skipIfEmpty></configuration></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-parent</artifactId><version>0.6.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>kq-broker-data</artifactId>
  <name>kq broker-data</name>
  <description>The data plane: partition leaders and followers, reads, queues and tiers. It has no listener and reads no settings.</description>
  <dependencies>
    <dependency><groupId>io.kq</groupId><artifactId>kq-runtime</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-protocol</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-log-store</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-metadata-raft</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-runtime</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-log-store</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <!-- The test doubles of logs and metadata. Also with -Dmaven.test.skip: other modules still resolve it. -->
        <executions><execution><goals><goal>test-jar</goal></goals>
          <configuration><skip>false</skip><includes><include>io/kq/broker/doubles/**</include><include>logback-test.xml</include></includes></configuration></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>

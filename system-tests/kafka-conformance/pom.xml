<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-parent</artifactId><version>0.6.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>kq-kafka-conformance</artifactId>
  <name>kq kafka-conformance</name>
  <description>Runs Kafka's own client integration tests against kq. Built only with the profile kafka-conformance.</description>
  <properties>
    <!-- The release whose integration tests the list of known differences describes. -->
    <kafka.version>4.3.1</kafka.version>
    <!-- The version that Kafka's tests are compiled against. -->
    <junit.version>5.13.1</junit.version>
    <!-- The tests mostly wait. -->
    <forkCount>2</forkCount>
  </properties>
  <dependencies>
    <dependency><groupId>io.kq</groupId><artifactId>kq-broker-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-broker-test-kit</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version><classifier>test</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients-integration-tests</artifactId><version>${kafka.version}</version><classifier>test</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-test-common-internal-api</artifactId><version>${kafka.version}</version><scope>test</scope></dependency>
    <!-- It brings Kafka's broker, whose types the tests mention. No Kafka broker is started. -->
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-test-common-runtime</artifactId><version>${kafka.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${kafka.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${kafka.version}</version><classifier>test</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-server-common</artifactId><version>${kafka.version}</version><classifier>test</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-server-common</artifactId><version>${kafka.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-tools</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration><skipIfEmpty>true</skipIfEmpty></configuration>
      </plugin>
      <plugin>
        <!-- Kafka's own dependencies do not converge, and nothing of this module ships. -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId>
        <executions><execution><id>ground-rules</id><phase>none</phase></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <skipITs>false</skipITs>
          <dependenciesToScan><dependency>org.apache.kafka:kafka-clients-integration-tests</dependency></dependenciesToScan>
          <includes combine.self="override"><include>**/*Test</include><include>**/*IT</include></includes>
          <!-- A concurrent collector would take the processors from the nodes. -->
          <argLine>${test.jvm.access} ${test.jvm.options} -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms1g</argLine>
          <!-- ShareConsumerTest takes a third of the time, so it must not start last. -->
          <runOrder>reversealphabetical</runOrder>
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

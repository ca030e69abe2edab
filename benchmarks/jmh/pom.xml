<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-parent</artifactId><version>0.6.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>kq-benchmarks-jmh</artifactId>
  <name>kq benchmarks</name>
  <description>The comparison with Kafka, and measurements of hot loops, the log store and scale. The build compiles them; the scripts in benchmarks run them.</description>
  <dependencies>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId></dependency>
    <dependency>
      <!-- For the lightweight brokers. Their script adds the distribution's jar, so the node's logging stays off the other class paths. -->
      <groupId>io.kq</groupId><artifactId>kq-broker-node</artifactId><scope>provided</scope>
    </dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-client</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-kafka-messages</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-log-store</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-metadata-raft</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-protocol</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-runtime</artifactId></dependency>
    <dependency>
      <!-- benchmarks/compare.sh adds the jar of the Kafka that it has downloaded. -->
      <groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>provided</scope>
    </dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><scope>runtime</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <!-- What benchmarks/log-store.sh puts on the class path. -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration><includeScope>runtime</includeScope><outputDirectory>${project.build.directory}/lib</outputDirectory></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

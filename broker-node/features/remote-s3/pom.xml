<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-parent</artifactId><version>0.6.0</version><relativePath>../../../pom.xml</relativePath></parent>
  <artifactId>kq-remote-s3</artifactId>
  <name>kq remote-s3</name>
  <description>The object store for s3:// URLs. No other module depends on the AWS SDK.</description>
  <dependencies>
    <dependency><groupId>io.kq</groupId><artifactId>kq-runtime</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-log-store</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><version>${aws-sdk.version}</version>
      <exclusions>
        <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache-client</artifactId></exclusion>
        <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
      </exclusions></dependency>
    <!-- Without it, the default credentials chain skips a pod's web identity and silently uses the instance role. -->
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><version>${aws-sdk.version}</version>
      <exclusions>
        <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache-client</artifactId></exclusion>
        <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
      </exclusions></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><version>${aws-sdk.version}</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-runtime</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-log-store</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>

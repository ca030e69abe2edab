<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>kq-schema-formats</artifactId>
  <name>kq schema-formats</name>
  <dependencies>
    <dependency><groupId>io.kq</groupId><artifactId>kq-runtime</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-protocol</artifactId></dependency>
    <!-- Without what only container files need. -->
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
    <dependency><groupId>org.apache.avro</groupId><artifactId>avro</artifactId>
      <exclusions><exclusion><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></exclusion></exclusions></dependency>
    <!-- Only the parser: protobuf-java links the result. -->
    <dependency><groupId>com.squareup.wire</groupId><artifactId>wire-schema-jvm</artifactId>
      <exclusions>
        <exclusion><groupId>com.google.guava</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.squareup</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.palantir.javapoet</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.jetbrains</groupId><artifactId>annotations</artifactId></exclusion>
      </exclusions></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId></dependency>
    <dependency><groupId>com.google.api.grpc</groupId><artifactId>proto-google-common-protos</artifactId></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId>
      <exclusions><exclusion><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-runtime</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<!-- The libraries of StartKafka.java. It is no module of the build. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.kq.test</groupId>
  <artifactId>testcontainers-check</artifactId>
  <version>1</version>
  <dependencies>
    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-kafka</artifactId><version>2.0.5</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>2.0.20</version></dependency>
  </dependencies>
</project>

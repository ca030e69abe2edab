<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.kq</groupId>
  <artifactId>kq-benchmark-nats</artifactId>
  <version>0</version>
  <name>NATS JetStream beside kq</name>
  <description>Fetches the client of NATS for benchmarks/compare.sh --nats. Apart from the build: nothing of it gets into kq.</description>
  <dependencies>
    <dependency><groupId>io.nats</groupId><artifactId>jnats</artifactId><version>2.20.5</version></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>2.2.2</version></dependency>
  </dependencies>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.kq</groupId>
  <artifactId>kq-kafka-clients</artifactId>
  <version>0</version>
  <packaging>pom</packaging>
  <description>Resolves one client library for run.sh, with its own dependencies. Not a module of the build.</description>
  <properties>
    <client.group>org.apache.kafka</client.group>
    <client.artifact>kafka-clients</client.artifact>
    <client.version>4.4.0</client.version>
  </properties>
  <dependencies>
    <dependency><groupId>${client.group}</groupId><artifactId>${client.artifact}</artifactId><version>${client.version}</version></dependency>
  </dependencies>
  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>

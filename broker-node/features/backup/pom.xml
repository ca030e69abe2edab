<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-broker-parent</artifactId><version>0.6.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>kq-backup</artifactId>
  <name>kq backup</name>
  <description>Metadata backups, restore points, and the commands that verify and restore them.</description>
  <dependencies>
    <dependency><groupId>io.kq</groupId><artifactId>kq-broker-host</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-registry</artifactId></dependency>
  </dependencies>
</project>

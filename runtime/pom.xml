<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>kq-runtime</artifactId>
  <name>kq runtime</name>
  <properties><maven.compiler.release>${client.release}</maven.compiler.release></properties>
  <dependencies>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <!-- Also with -Dmaven.test.skip, empty then: other modules still resolve it. -->
        <executions><execution><goals><goal>test-jar</goal></goals><configuration><skip>false</skip></configuration></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>

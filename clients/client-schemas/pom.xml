<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-parent</artifactId><version>0.6.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>kq-client-schemas</artifactId>
  <name>kq client-schemas</name>
  <properties><maven.compiler.release>${client.release}</maven.compiler.release></properties>
  <dependencies>
    <dependency><groupId>io.kq</groupId><artifactId>kq-client</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-schema-formats</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <!-- This module depends on all that an application's JVM loads. -->
            <id>ground-rules</id>
            <configuration>
              <rules combine.children="append">
                <enforceBytecodeVersion>
                  <maxJdkVersion>${client.release}</maxJdkVersion>
                  <ignoredScopes><ignoredScope>test</ignoredScope></ignoredScopes>
                </enforceBytecodeVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>app</groupId>
  <artifactId>plain</artifactId>
  <version>0</version>
  <description>Resolves one client artifact and nothing else. Run by ../check.sh.</description>
  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>
  <repositories>
    <repository><id>kq</id><url>${kq.repository}</url></repository>
  </repositories>
  <dependencies>
    <dependency><groupId>io.kq</groupId><artifactId>${kq.client}</artifactId><version>${kq.version}</version></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
    </plugins>
  </build>
</project>

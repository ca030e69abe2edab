<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>app</groupId>
  <artifactId>google-cloud</artifactId>
  <version>0</version>
  <description>An application with Google Cloud's BOM: older protobuf, and its own gRPC and Guava. Run by ../check.sh.</description>
  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>
  <repositories>
    <repository><id>kq</id><url>${kq.repository}</url></repository>
  </repositories>
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>com.google.cloud</groupId><artifactId>libraries-bom</artifactId><version>26.93.0</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>
  <dependencies>
    <dependency><groupId>io.kq</groupId><artifactId>kq-client-shaded</artifactId><version>${kq.version}</version></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-embedded</artifactId><version>${kq.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>5.10.5</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
        <configuration>
          <compileSourceRoots><root>${project.basedir}/src/test/java</root><root>${project.basedir}/../shared/src/test/java</root></compileSourceRoots>
        </configuration>
        <executions><execution><id>default-compile</id><phase>none</phase></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version>
        <configuration><failIfNoTests>true</failIfNoTests><argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</argLine></configuration>
      </plugin>
    </plugins>
  </build>
</project>

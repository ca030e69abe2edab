<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-parent</artifactId><version>0.6.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>kq-embedded</artifactId>
  <name>kq embedded</name>
  <description>A kq cluster inside a test's JVM. The node's jars are nested in this one and have their own class loader.</description>
  <properties>
    <bundle>${project.build.directory}/bundle</bundle>
    <!-- Those of Spring Boot 3.5, the oldest that the annotation supports. -->
    <spring.version>6.2.19</spring.version>
    <spring-kafka.version>3.3.16</spring-kafka.version>
  </properties>
  <dependencies>
    <!-- Optional or provided, so that nothing reaches the class path of a project that depends on this one. -->
    <dependency><groupId>io.kq</groupId><artifactId>kq-broker-node</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-test</artifactId><version>${spring.version}</version><scope>provided</scope></dependency>
    <!-- Without Micrometer, whose version would replace that of the node's jars. -->
    <dependency><groupId>org.springframework</groupId><artifactId>spring-context</artifactId><version>${spring.version}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>io.micrometer</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.springframework.kafka</groupId><artifactId>spring-kafka-test</artifactId><version>${spring-kafka.version}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-runtime</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-client</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <!-- Within a phase, in this order. -->
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>own-classes</id>
            <phase>prepare-package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <delete dir="${bundle}"/>
                <copy todir="${bundle}"><fileset dir="${project.build.outputDirectory}"/></copy>
                <copy todir="${bundle}/META-INF"><fileset dir="../.." includes="LICENSE,NOTICE"/></copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>node-jars</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration><includeScope>runtime</includeScope><outputDirectory>${bundle}/META-INF/kq-node/lib</outputDirectory></configuration>
          </execution>
          <execution>
            <id>node-class-path</id>
            <phase>prepare-package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <prefix>lib</prefix>
              <fileSeparator>/</fileSeparator>
              <pathSeparator>:</pathSeparator>
              <outputFile>${bundle}/META-INF/kq-node/classpath</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <classesDirectory>${bundle}</classesDirectory>
          <!-- The nested jars are compressed already. -->
          <archive><compress>false</compress></archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

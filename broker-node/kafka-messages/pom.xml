<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-parent</artifactId><version>0.6.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>kq-kafka-messages</artifactId>
  <name>kq kafka-messages</name>
  <description>The protocol classes of kafka-clients, relocated from org.apache.kafka to io.kq.kafka.shaded.</description>
  <properties>
    <relocated.jar>${project.build.directory}/relocated.jar</relocated.jar>
  </properties>
  <dependencies>
    <!-- Optional, so that only the relocated classes reach the modules that depend on this one. -->
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version><optional>true</optional></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <!-- kq's versions of the codecs: the parent excludes those that kafka-clients asks for. -->
    <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId></dependency>
    <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId></dependency>
  </dependencies>
  <build>
    <!-- The classes are unpacked in the compile phase, because a build that stops before the package phase gives
         other modules target/classes and not the jar. -->
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>check-relocation</id>
            <phase>generate-resources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target xmlns:unless="ant:unless">
                <uptodate property="relocation.current" targetfile="${project.build.directory}/relocated.done">
                  <srcfiles dir="../.." includes="pom.xml,broker-node/kafka-messages/pom.xml"/>
                </uptodate>
                <delete dir="${project.build.outputDirectory}" unless:set="relocation.current"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>unpack</id>
            <phase>compile</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <unzip src="${relocated.jar}" dest="${project.build.outputDirectory}" overwrite="false">
                  <patternset includes="io/**"/>
                </unzip>
                <unzip src="${relocated.jar}" dest="${project.build.outputDirectory}/META-INF" overwrite="false">
                  <patternset includes="LICENSE,NOTICE"/>
                </unzip>
                <touch file="${project.build.directory}/relocated.done"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>relocate</id>
            <phase>process-resources</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <skip>${relocation.current}</skip>
              <outputFile>${relocated.jar}</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <includes><include>org.apache.kafka:kafka-clients</include></includes>
                <excludes><exclude>io.kq:*</exclude></excludes>
              </artifactSet>
              <relocations>
                <relocation><pattern>org.apache.kafka</pattern><shadedPattern>io.kq.kafka.shaded</shadedPattern></relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>org.apache.kafka:kafka-clients</artifact>
                  <includes>
                    <include>LICENSE</include>
                    <include>NOTICE</include>
                    <include>org/apache/kafka/common/**</include>
                    <!-- What the request and response classes refer to. -->
                    <include>org/apache/kafka/clients/NodeApiVersions*</include>
                    <include>org/apache/kafka/clients/admin/AlterConfigOp*</include>
                    <include>org/apache/kafka/clients/admin/ConfigEntry*</include>
                    <include>org/apache/kafka/clients/admin/EndpointType*</include>
                    <include>org/apache/kafka/clients/admin/FeatureUpdate*</include>
                    <include>org/apache/kafka/clients/admin/ScramMechanism*</include>
                    <include>org/apache/kafka/server/authorizer/**</include>
                    <!-- The subscriptions and assignments of classic consumer groups. -->
                    <include>org/apache/kafka/clients/consumer/ConsumerPartitionAssignor*</include>
                    <include>org/apache/kafka/clients/consumer/internals/ConsumerProtocol*</include>
                  </includes>
                  <excludes>
                    <exclude>org/apache/kafka/common/message/*JsonConverter*</exclude>
                    <exclude>org/apache/kafka/common/metrics/**</exclude>
                    <exclude>org/apache/kafka/common/serialization/**</exclude>
                    <exclude>org/apache/kafka/common/telemetry/**</exclude>
                  </excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-parent</artifactId><version>0.6.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>kq-client-shaded</artifactId>
  <name>kq client-shaded</name>
  <description>kq-client in one jar, with gRPC, Netty, protobuf and Guava relocated to io.kq.shaded.</description>
  <properties><maven.compiler.release>${client.release}</maven.compiler.release></properties>
  <dependencies>
    <!-- Optional, so that only the relocated classes reach a project that depends on this one. -->
    <dependency><groupId>io.kq</groupId><artifactId>kq-client</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <!-- Their native code names their packages, so they cannot be relocated. -->
    <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId></dependency>
    <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>../..</directory><includes><include>LICENSE</include><include>NOTICE</include></includes><targetPath>META-INF</targetPath></resource>
      <resource><directory>licenses</directory><targetPath>META-INF/licenses</targetPath></resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <!-- Otherwise a second build would shade the shaded jar. -->
        <configuration><forceCreation>true</forceCreation></configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>relocate</id>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <excludes>
                  <exclude>org.slf4j:*</exclude>
                  <exclude>com.github.luben:*</exclude>
                  <exclude>at.yawk.lz4:*</exclude>
                  <exclude>org.xerial.snappy:*</exclude>
                  <!-- Annotations only. -->
                  <exclude>org.jspecify:*</exclude>
                  <exclude>com.google.android:*</exclude>
                  <exclude>com.google.code.findbugs:*</exclude>
                  <exclude>com.google.errorprone:*</exclude>
                  <exclude>com.google.j2objc:*</exclude>
                  <exclude>org.codehaus.mojo:*</exclude>
                </excludes>
              </artifactSet>
              <relocations>
                <relocation><pattern>com.google.</pattern><shadedPattern>io.kq.shaded.com.google.</shadedPattern></relocation>
                <relocation><pattern>io.grpc</pattern><shadedPattern>io.kq.shaded.io.grpc</shadedPattern></relocation>
                <relocation><pattern>io.netty</pattern><shadedPattern>io.kq.shaded.io.netty</shadedPattern></relocation>
                <relocation><pattern>io.perfmark</pattern><shadedPattern>io.kq.shaded.io.perfmark</shadedPattern></relocation>
                <!-- An application may generate its own stubs from kq's .proto files. -->
                <relocation><pattern>io.kq.v1</pattern><shadedPattern>io.kq.shaded.io.kq.v1</shadedPattern></relocation>
                <!-- Netty derives the name of its native library from its package prefix. -->
                <relocation>
                  <pattern>META-INF/native/libnetty</pattern><shadedPattern>META-INF/native/libio_kq_shaded_netty</shadedPattern><rawString>true</rawString>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>**/*.proto</exclude>
                    <exclude>**/module-info.class</exclude>
                    <exclude>META-INF/INDEX.LIST</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <!-- They name the classes as they were, and so would apply to the application's own copies. -->
                    <exclude>META-INF/io.netty.versions.properties</exclude>
                    <exclude>META-INF/maven/io.netty/netty-transport-native-epoll/**</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/proguard/**</exclude>
                    <exclude>META-INF/services/reactor.*</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- The same Apache licence as kq's own. -->
                  <artifact>com.google.guava:*</artifact>
                  <excludes><exclude>META-INF/LICENSE</exclude></excludes>
                </filter>
                <filter>
                  <!-- Only the error model, of two thousand classes. -->
                  <artifact>com.google.api.grpc:proto-google-common-protos</artifact>
                  <includes><include>com/google/rpc/*</include></includes>
                </filter>
                <filter>
                  <!-- The messages between nodes. -->
                  <artifact>io.kq:kq-protocol</artifact>
                  <excludes><exclude>io/kq/internal/**</exclude><exclude>**/ReplicationMethods*</exclude></excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer"/>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- This module has no source: it gets the sources of the modules that it contains, and the client's Javadoc. -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId>
            <configuration><skipSource>true</skipSource></configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>sources-and-javadoc</id>
                <phase>package</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target>
                    <property name="jars" value="${project.build.directory}/${project.build.finalName}"/>
                    <zip destfile="${jars}-sources.jar" modificationtime="${project.build.outputTimestamp}">
                      <fileset dir="../../runtime/src/main/java"/>
                      <fileset dir="../../protocol/src/main/java"/>
                      <fileset dir="../client/src/main/java"/>
                    </zip>
                    <copy file="../client/target/kq-client-${project.version}-javadoc.jar" tofile="${jars}-javadoc.jar"/>
                    <attachartifact file="${jars}-sources.jar" classifier="sources" type="jar"/>
                    <attachartifact file="${jars}-javadoc.jar" classifier="javadoc" type="jar"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

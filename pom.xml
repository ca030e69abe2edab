<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.kq</groupId>
  <artifactId>kq-parent</artifactId>
  <version>0.6.0</version>
  <packaging>pom</packaging>
  <name>kq</name>
  <description>A distributed, replicated, partitioned log with one process to run.</description>
  <licenses>
    <license><name>Apache-2.0</name><url>https://www.apache.org/licenses/LICENSE-2.0</url></license>
  </licenses>

  <!-- Dependency order: an arrow of docs/ARCHITECTURE.md always points to an earlier line. -->
  <modules>
    <module>runtime</module>
    <module>protocol</module>
    <module>log-store</module>
    <module>metadata-raft</module>
    <module>schema-formats</module>
    <module>clients/client</module>
    <module>clients/client-schemas</module>
    <module>clients/client-shaded</module>
    <module>broker-node</module>
    <module>examples</module>
    <module>cli</module>
    <module>deploy</module>
    <module>system-tests</module>
    <module>benchmarks/jmh</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <!-- The client libraries run in applications' own JVMs, where released programs must keep working. -->
    <client.release>17</client.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Same bytes from the same commit, whenever and wherever it is built. -->
    <project.build.outputTimestamp>2026-11-22T00:00:00Z</project.build.outputTimestamp>

    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jazzer.version>0.30.0</jazzer.version>
    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <avro.version>1.12.2</avro.version>
    <aws-sdk.version>2.61.10</aws-sdk.version>
    <checkstyle.version>14.6.0</checkstyle.version>
    <error-prone.version>2.54.0</error-prone.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <grpc.version>1.86.0</grpc.version>
    <jackson.version>2.23.1</jackson.version>
    <jackson3.version>3.3.1</jackson3.version>
    <jmh.version>1.37</jmh.version>
    <json-schema-validator.version>3.0.9</json-schema-validator.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.3</junit.version>
    <jose4j.version>0.9.7</jose4j.version>
    <kafka.version>4.4.0</kafka.version>
    <kubernetes-client.version>27.0.1</kubernetes-client.version>
    <logback.version>1.6.10</logback.version>
    <lz4.version>1.17.1</lz4.version>
    <netty.version>4.2.22.Final</netty.version>
    <nimbus-jose-jwt.version>10.11.2</nimbus-jose-jwt.version>
    <nimbus-oidc.version>11.39.1</nimbus-oidc.version>
    <nullaway.version>0.14.4</nullaway.version>
    <micrometer.version>1.18.1</micrometer.version>
    <pcollections.version>5.0.0</pcollections.version>
    <picocli.version>4.7.7</picocli.version>
    <protobuf.version>4.37.1</protobuf.version>
    <ratis.version>3.3.1</ratis.version>
    <re2j.version>1.9</re2j.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <sqlite.version>3.55.0.0</sqlite.version>
    <slf4j.version>2.0.20</slf4j.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <snappy.version>1.1.10.13</snappy.version>
    <wire.version>7.2.2</wire.version>
    <zstd.version>1.6.0-3</zstd.version>

    <lint.options>all,-processing,-requires-automatic,-classfile${lint.exemptions}</lint.options>
    <lint.exemptions/>
    <fast>false</fast>
    <!-- Failsafe ignores -DskipTests, with which a package or install is expected to run no test. -->
    <skipTests>false</skipTests>
    <skipITs>${skipTests}</skipITs>
    <!-- The same as deploy/src/main/dist/lib/jvm/java-24, for the JVMs of the tests. -->
    <test.jvm.access>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</test.jvm.access>
    <test.jvm.options/>
    <test.timeout>15m</test.timeout>
    <junit.properties>${maven.multiModuleProjectDirectory}/.mvn/junit.properties</junit.properties>
    <!-- The tests' output goes to target/*-reports. FailurePrinter and the summary of each module show the failures. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <hide.test.classes>true</hide.test.classes>

    <!-- What plain `mvn verify` leaves to .ci/run. The profile `slow` runs everything. -->
    <excluded.tags>heavy,slow,rotation</excluded.tags>
    <integration.tags>smoke</integration.tags>
    <fewer.seeds>true</fewer.seeds>
    <sbom.skip>true</sbom.skip>
    <!-- The optimizing compiler pays only with all seeds. Modules in which it never does set 1 themselves. -->
    <unit.test.jit.level>1</unit.test.jit.level>
    <!-- They pay only if tests start many nodes. ./kq makes them by itself, beside the first command. -->
    <class.archives>false</class.archives>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.kq</groupId><artifactId>kq-runtime</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-runtime</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-protocol</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-log-store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-log-store</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-mirror</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-remote-s3</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-metadata-raft</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-metadata-raft</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-kafka-messages</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-broker-data</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-broker-data</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-broker-balancer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-broker-cluster</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-broker-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-broker-core</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-broker-grpc</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-broker-grpc</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-broker-kafka</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-broker-kafka</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-broker-host</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-broker-host</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-registry</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-backup</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-broker-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-broker-test-kit</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-schema-formats</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-client-schemas</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-embedded</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kq</groupId><artifactId>kq-cli</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>io.grpc</groupId><artifactId>grpc-bom</artifactId><version>${grpc.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.apache.avro</groupId><artifactId>avro</artifactId><version>${avro.version}</version></dependency>
      <dependency><groupId>com.squareup.wire</groupId><artifactId>wire-schema-jvm</artifactId><version>${wire.version}</version></dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json-schema-validator.version}</version></dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server-api</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-common</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-proto</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-api</artifactId><version>${ratis.version}</version></dependency>
      <!-- Only an implementation of that API, so it need not have the same patch version. -->
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>3.3.0</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${re2j.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>${nimbus-jose-jwt.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId><version>${nimbus-oidc.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId><version>${pcollections.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><version>${sqlite.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${zstd.version}</version></dependency>
      <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><version>${lz4.version}</version></dependency>
      <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>${snappy.version}</version></dependency>

      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><version>${jazzer.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-tools</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>io.kubernetes</groupId><artifactId>client-java-api</artifactId><version>${kubernetes-client.version}</version></dependency>
      <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>${snakeyaml.version}</version></dependency>

      <!-- Convergence: where two libraries ask for different versions, the newer one is named here. -->
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>33.8.0-android</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>${error-prone.version}</version></dependency>
      <dependency><groupId>com.squareup.okio</groupId><artifactId>okio-jvm</artifactId><version>3.19.0</version></dependency>
      <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-stdlib</artifactId><version>2.5.0</version></dependency>
      <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>2.15.0</version></dependency>
      <dependency><groupId>com.google.api.grpc</groupId><artifactId>proto-google-common-protos</artifactId><version>2.85.0</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <!-- With exportAntProperties, 3.2.0 prints a warning for each Maven property. -->
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.1.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId><version>3.6.2</version></plugin>
        <plugin><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId><version>2.9.3</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId><artifactId>protobuf-maven-plugin</artifactId><version>5.1.14</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.12.0</version>
          <configuration>
            <java>
              <includes><include>src/main/java/**/*.java</include><include>src/test/java/**/*.java</include></includes>
              <googleJavaFormat><version>${google-java-format.version}</version><style>AOSP</style><reflowLongStrings>true</reflowLongStrings></googleJavaFormat>
              <removeUnusedImports/>
            </java>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:${lint.options}</arg>
            <!-- A JVM makes code for each concatenation that is left to it: too dear for a command of half a second. -->
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version>
        <configuration>
          <includes><include>**/*Test</include></includes>
          <excludedGroups>${excluded.tags}</excludedGroups>
          <systemPropertiesFile>${junit.properties}</systemPropertiesFile>
          <statelessTestsetInfoReporter><disable>${hide.test.classes}</disable></statelessTestsetInfoReporter>
          <systemPropertyVariables>
            <kq.quick>${fewer.seeds}</kq.quick>
            <kq.test.redirected>${maven.test.redirectTestOutputToFile}</kq.test.redirected>
            <kq.test.reports>${project.build.directory}/surefire-reports</kq.test.reports>
            <junit.jupiter.execution.timeout.default>${test.timeout}</junit.jupiter.execution.timeout.default>
          </systemPropertyVariables>
          <trimStackTrace>false</trimStackTrace>
          <!-- Unit tests and simulations run on one thread; a concurrent collector only adds work. -->
          <argLine>${test.jvm.access} ${test.jvm.options} -XX:+UseSerialGC -XX:MetaspaceSize=256m -XX:TieredStopAtLevel=${unit.test.jit.level}</argLine>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId><version>3.7.0</version>
        <!-- These wait, or other processes do their work, from which the optimizing compiler would only take the processors. -->
        <configuration>
          <includes><include>**/*IT</include></includes>
          <groups>${integration.tags}</groups>
          <excludedGroups>${excluded.tags}</excludedGroups>
          <systemPropertiesFile>${junit.properties}</systemPropertiesFile>
          <statelessTestsetInfoReporter><disable>${hide.test.classes}</disable></statelessTestsetInfoReporter>
          <systemPropertyVariables>
            <kq.quick>${fewer.seeds}</kq.quick>
            <kq.test.redirected>${maven.test.redirectTestOutputToFile}</kq.test.redirected>
            <kq.test.reports>${project.build.directory}/failsafe-reports</kq.test.reports>
            <junit.jupiter.execution.timeout.default>${test.timeout}</junit.jupiter.execution.timeout.default>
          </systemPropertyVariables>
          <trimStackTrace>false</trimStackTrace>
          <argLine>${test.jvm.access} ${test.jvm.options} -XX:+UseSerialGC -XX:MetaspaceSize=256m -XX:TieredStopAtLevel=1</argLine>
        </configuration>
        <executions>
          <execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- For .ci/junit. -->
            <id>test-class-path</id>
            <phase>package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration><outputFile>${project.build.directory}/test.classpath</outputFile></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version>
        <executions>
          <execution>
            <id>ground-rules</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion><version>[25,)</version><message>kq is built with JDK 25 or newer.</message></requireJavaVersion>
                <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
                <dependencyConvergence/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Here and in the modules of the distribution: libraries that ./kq must not download, because only tests use them. -->
      <id>tests</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
        <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-console</artifactId><scope>test</scope></dependency>
        <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <!-- Later versions deprecate bsh-property, and no other goal reads the memory. -->
            <groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId><version>3.6.1</version>
            <executions>
              <execution>
                <!-- Surefire can scale only by cores. Modules are built in parallel too, so each gets a test JVM for every four cores
                     and 4 GiB. Maven's heap is a quarter of the memory, also in a container. -->
                <id>fork-count</id>
                <phase>initialize</phase>
                <goals><goal>bsh-property</goal></goals>
                <configuration>
                  <source>
                    byCores = Runtime.getRuntime().availableProcessors() / 4;
                    byMemory = Runtime.getRuntime().maxMemory() / (1024 * 1024 * 1024);
                    forkCount = project.getProperties().getProperty("forkCount", "" + Math.max(1L, Math.min((long) byCores, byMemory)));
                  </source>
                  <properties><property>forkCount</property></properties>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Maven downloads the libraries of a plugin that is skipped, but not of one without a phase. -->
      <id>no-tests</id>
      <activation><property><name>maven.test.skip</name><value>true</value></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
            <executions><execution><id>default-test</id><phase>none</phase></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
            <executions><execution><id>test-class-path</id><phase>none</phase></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>fast</id>
      <activation><property><name>fast</name><value>true</value></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId>
            <executions><execution><id>ground-rules</id><phase>none</phase></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The `mvn verify` of .ci/run, whose jobs run the remaining tests. -->
      <id>heavy</id>
      <properties>
        <excluded.tags>slow,rotation</excluded.tags>
        <integration.tags>smoke,heavy</integration.tags>
        <fewer.seeds>false</fewer.seeds>
        <sbom.skip>${fast}</sbom.skip>
        <unit.test.jit.level>4</unit.test.jit.level>
        <hide.test.classes>false</hide.test.classes>
      </properties>
    </profile>
    <profile>
      <!-- All tests, also those that take long or need more than a JDK. -->
      <id>slow</id>
      <properties>
        <excluded.tags/>
        <integration.tags/>
        <fewer.seeds>false</fewer.seeds>
        <sbom.skip>${fast}</sbom.skip>
        <unit.test.jit.level>4</unit.test.jit.level>
        <class.archives>true</class.archives>
      </properties>
    </profile>
    <profile>
      <!-- Adds the bill of materials, and the sources and Javadoc jars. -->
      <id>release</id>
      <properties><sbom.skip>false</sbom.skip></properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId><version>3.5.0</version>
            <executions><execution><goals><goal>jar-no-fork</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version>
            <configuration>
              <!-- What applications use. A module with none of it gets no Javadoc. -->
              <sourceFileIncludes>
                <include>io/kq/client/**/*.java</include>
                <include>io/kq/embedded/**/*.java</include>
                <include>io/kq/protocol/**/*.java</include>
                <include>io/kq/serde/**/*.java</include>
              </sourceFileIncludes>
              <doclint>none</doclint>
              <detectOfflineLinks>false</detectOfflineLinks>
              <quiet>true</quiet>
              <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
            </configuration>
            <executions><execution><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Kafka's own integration tests instead of kq's: `mvn -Pkafka-conformance -pl system-tests/kafka-conformance -am verify`. -->
      <id>kafka-conformance</id>
      <modules><module>system-tests/kafka-conformance</module></modules>
      <properties><skipTests>true</skipTests><integration.tags/><hide.test.classes>false</hide.test.classes></properties>
    </profile>
    <profile>
      <!-- A test that -Dit.test names runs whatever its tags are, prints its output, and may be a long suite. -->
      <id>named-tests</id>
      <activation><property><name>it.test</name></property></activation>
      <properties>
        <excluded.tags/>
        <integration.tags/>
        <fewer.seeds>false</fewer.seeds>
        <test.timeout>7d</test.timeout>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <hide.test.classes>false</hide.test.classes>
      </properties>
    </profile>
    <profile>
      <!-- The same for -Dtest, which also runs all seeds. -->
      <id>named-unit-tests</id>
      <activation><property><name>test</name></property></activation>
      <properties>
        <excluded.tags/>
        <fewer.seeds>false</fewer.seeds>
        <unit.test.jit.level>4</unit.test.jit.level>
        <test.timeout>7d</test.timeout>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <hide.test.classes>false</hide.test.classes>
      </properties>
    </profile>
    <profile>
      <!-- Adds deploy/src/main/dist/lib/jvm/java-26. -->
      <id>java-26</id>
      <activation><jdk>[26,)</jdk></activation>
      <properties>
        <test.jvm.access>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow --enable-final-field-mutation=ALL-UNNAMED</test.jvm.access>
      </properties>
    </profile>
    <profile>
      <!-- `mvn -Dchecks clean test-compile`: formatting and static analysis. -->
      <id>static-checks</id>
      <activation><property><name>checks</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId>
            <executions><execution><phase>process-sources</phase><goals><goal>check</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-checkstyle-plugin</artifactId><version>3.6.0</version>
            <dependencies>
              <dependency><groupId>com.puppycrawl.tools</groupId><artifactId>checkstyle</artifactId><version>${checkstyle.version}</version></dependency>
            </dependencies>
            <configuration>
              <configLocation>${maven.multiModuleProjectDirectory}/.ci/checkstyle.xml</configLocation>
              <sourceDirectories><sourceDirectory>${project.basedir}/src/main/java</sourceDirectory></sourceDirectories>
              <violationSeverity>warning</violationSeverity>
              <consoleOutput>true</consoleOutput>
            </configuration>
            <executions><execution><phase>process-sources</phase><goals><goal>check</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>-Werror</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-Xplugin:ErrorProne -XepExcludedPaths:.*/generated-sources/.* -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Spec,picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.Mixin,picocli.CommandLine.ParentCommand -Xep:MissingSummary:OFF -Xep:InlineMeSuggester:OFF</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${error-prone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

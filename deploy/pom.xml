<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.kq</groupId><artifactId>kq-parent</artifactId><version>0.6.0</version></parent>
  <artifactId>kq-deploy</artifactId>
  <packaging>pom</packaging>
  <name>kq deploy</name>
  <description>The distribution: one directory to unpack and run. See docs/reference/distribution.md.</description>

  <properties>
    <dist.name>kq-${project.version}</dist.name>
    <!-- The archives and their checksums: not for ./kq, which only wants to run. -->
    <dist.skip>${fast}</dist.skip>
    <dist.stage>${project.build.directory}/stage/${dist.name}</dist.stage>
  </properties>

  <dependencies>
    <dependency><groupId>io.kq</groupId><artifactId>kq-cli</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-broker-node</artifactId></dependency>
    <!-- The node finds these as services, so that the embedded node comes without their libraries. -->
    <dependency><groupId>io.kq</groupId><artifactId>kq-mirror</artifactId></dependency>
    <dependency><groupId>io.kq</groupId><artifactId>kq-remote-s3</artifactId></dependency>
    <!-- Optional for the command line, which has it only where it opens a node's files. -->
    <dependency><groupId>io.kq</groupId><artifactId>kq-log-store</artifactId></dependency>
  </dependencies>

  <build>
    <!-- Within a phase, in this order. -->
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
        <executions><execution><id>tests-of-the-distribution</id><phase>test-compile</phase><goals><goal>testCompile</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>empty-stage</id>
            <phase>prepare-package</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets><fileset><directory>${project.build.directory}/stage</directory></fileset></filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>jars</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration><includeScope>runtime</includeScope><outputDirectory>${dist.stage}/lib</outputDirectory></configuration>
          </execution>
          <execution>
            <!-- The order is that of the class archive (CDS), hence a file and not a wildcard. -->
            <id>server-class-path</id>
            <phase>prepare-package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeArtifactIds>slf4j-nop</excludeArtifactIds>
              <prefix>@lib@</prefix>
              <fileSeparator>/</fileSeparator>
              <pathSeparator>:</pathSeparator>
              <outputFile>${dist.stage}/lib/server.classpath</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>bill-of-materials</id>
            <phase>prepare-package</phase>
            <goals><goal>makeBom</goal></goals>
            <configuration>
              <skip>${sbom.skip}</skip>
              <skipAttach>true</skipAttach>
              <skipNotDeployed>false</skipNotDeployed>
              <projectType>application</projectType>
              <outputFormat>json</outputFormat>
              <outputDirectory>${dist.stage}</outputDirectory>
              <outputName>sbom.cdx</outputName>
              <includeTestScope>false</includeTestScope>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>archives</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <skipAssembly>${dist.skip}</skipAssembly>
              <attach>false</attach>
              <appendAssemblyId>false</appendAssemblyId>
              <finalName>${dist.name}</finalName>
              <recompressZippedFiles>false</recompressZippedFiles>
              <tarLongFileMode>posix</tarLongFileMode>
              <descriptors>
                <descriptor>src/main/assembly/tar.xml</descriptor>
                <descriptor>src/main/assembly/zip.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>tree</id>
            <phase>prepare-package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <copy todir="${dist.stage}">
                  <fileset dir="src/main/dist" excludes="bin/*.sh,conf/**"/>
                  <fileset dir=".." includes="LICENSE,NOTICE"/>
                  <filterset begintoken="%" endtoken="%"><filter token="version" value="${project.version}"/></filterset>
                </copy>
                <copy todir="${dist.stage}"><fileset dir="src/main/dist" includes="conf/**"/></copy>
                <ant antfile="${project.basedir}/src/main/assembly/manual.xml">
                  <property name="checkout" location="${project.basedir}/.."/>
                  <property name="stage" location="${dist.stage}"/>
                </ant>
                <available property="sbom.exists" file="${dist.stage}/sbom.cdx.json"/>
                <java sourcefile="${project.basedir}/sbom/ShadedLibraries.java" fork="true" failonerror="true" if:set="sbom.exists" xmlns:if="ant:if">
                  <classpath><fileset dir="${dist.stage}/lib" includes="gson-*.jar"/></classpath>
                  <arg file="${dist.stage}"/>
                  <arg file="sbom/shaded.txt"/>
                </java>
                <loadfile property="cli.classpath" srcFile="../cli/target/cli.classpath"/>
                <echo file="${dist.stage}/lib/cli.classpath" message="@lib@/kq-cli-${project.version}.jar:${cli.classpath}"/>
                <chmod perm="755" file="${dist.stage}/bin/kq"/>
                <chmod perm="755" file="${dist.stage}/lib/make-archives"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>place</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <condition property="dist.is.wanted"><isfalse value="${dist.skip}"/></condition>
                <checksum algorithm="SHA-256" fileext=".sha256" pattern="{0}  {2}" forceoverwrite="true" if:set="dist.is.wanted" xmlns:if="ant:if">
                  <fileset dir="${project.build.directory}" includes="${dist.name}.tar.gz,${dist.name}.zip"/>
                </checksum>
                <!-- By renaming: a node that runs from the former directory keeps its jars. -->
                <delete dir="${project.build.directory}/replaced"/>
                <move file="${project.build.directory}/${dist.name}" tofile="${project.build.directory}/replaced" failonerror="false" quiet="true"/>
                <move file="${dist.stage}" tofile="${project.build.directory}/${dist.name}"/>
                <delete dir="${project.build.directory}/replaced"/>
                <touch file="${project.build.directory}/${dist.name}.built"/>
                <condition property="archives"><and><os family="unix"/><istrue value="${class.archives}"/></and></condition>
                <exec executable="${project.build.directory}/${dist.name}/lib/make-archives" osfamily="unix" output="${project.build.directory}/archives.log" failonerror="false" if:set="archives" xmlns:if="ant:if"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <id>tests</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>io.kq</groupId><artifactId>kq-runtime</artifactId><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.kubernetes</groupId><artifactId>client-java-api</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- For ./kq, which then does not download the libraries of these plugins. -->
      <id>no-archives</id>
      <activation><property><name>dist.skip</name><value>true</value></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId>
            <executions><execution><id>bill-of-materials</id><phase>none</phase></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId>
            <executions><execution><id>archives</id><phase>none</phase></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
